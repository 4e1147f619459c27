/** etcd as a service of Docker Compose. The flags are those of `docker compose --help`. etcd's image has no shell. */
import { ownClient } from "../etcdctl.ts";
import { selfManaged } from "../self-managed/index.ts";
import { diagnosed, ETCD_GUIDE, latencyFromCheck, step } from "../steps.ts";

const STOP = "docker compose stop SERVICE";
/** Unlike `start`, it applies changed settings. */
const START = "docker compose up -d --no-deps SERVICE";

export const COMPOSE = selfManaged({
  page: `${ETCD_GUIDE}/recovery/`,
  client: ownClient((_, target) => {
    const service = target === "self" ? "SERVICE" : "OTHER_SERVICE";
    return {
      program: `docker compose exec -T ${service} etcdctl`,
      note: `${service} is the service of ${target === "self" ? "this member" : "another member that runs"}.`,
    };
  }),
  howToStop: STOP,
  hasTools: false,
  // A log has the path in the container.
  dataDirectory: () => undefined,
  findData: step(
    "Find the volume that has the member's --data-dir. In the next steps, DATA_DIR is that directory on the Docker host. If there is no volume, the data is lost when the container is recreated: copy it out with `docker compose cp`, and mount the copy.",
    `docker inspect -f '{{json .Mounts}}' "$(docker compose ps -a -q SERVICE)"`,
  ),
  log: () =>
    step(
      "Diagnose etcd's own log. SERVICE is its name in the Compose file.",
      diagnosed("docker compose logs --no-color SERVICE"),
    ),
  diskLatency: () => latencyFromCheck("CLIENT_URL"),
  stop: (who) =>
    step(
      `Stop the service of ${who}. SERVICE is its name in the Compose file. Do not use \`docker compose down -v\`, which deletes the volumes.`,
      STOP,
    ),
  configure: (text) => step(`${text} Its settings are the command and the environment in the Compose file.`),
  start: (text) => step(text, START),
  retry: step(
    "Start etcd, and check it. A change of its settings recreates the container, which keeps only the data that is on a volume.",
    START,
  ),
});
