/** Writes an export for Docker Compose: one service and one volume per member. */
import { inTlsDirectory, issueCertificates, MOUNTED_CERTIFICATES } from "./certificates.ts";
import {
  COPY_TOOLS,
  environmentOf,
  etcdFlags,
  etcdImage,
  type ExportFiles,
  MEMBER_SCRIPT,
  type Placement,
  TOOLS_IMAGE,
  urlOf,
  yamlOf,
} from "./containers.ts";
import type { ExportPlan } from "./plan.ts";
import { commands, readme, RESTORE_BACKUP, restoreCommands, VERIFY_BACKUP } from "./readme.ts";
import { memberScript, RESTORE_ONCE } from "./scripts.ts";

/** Not 2379, which an etcd on the same computer would have. */
const FIRST_PORT = 23791;
const SERVICE_NAME = /^(?!(tools|localhost)$)[a-z]([a-z0-9-]*[a-z0-9])?$/;
const START = ["docker compose up -d"];
const RESTRICTED = { read_only: true, cap_drop: ["ALL"], security_opt: ["no-new-privileges:true"] };

export function composeFiles(plan: ExportPlan, now: Date): ExportFiles {
  const keepsNames = plan.members.every((name) => SERVICE_NAME.test(name));
  const members = plan.members.map((name, at): Placement => {
    const container = keepsNames ? name : `etcd-${at}`;
    return { name, container, hostname: container };
  });
  const services = members.map(({ container }) => container);
  const project = {
    name: plan.project,
    services: {
      tools: {
        image: TOOLS_IMAGE,
        command: COPY_TOOLS,
        volumes: ["tools:/tools"],
        network_mode: "none",
        ...RESTRICTED,
      },
      ...Object.fromEntries(services.map((name, at) => [name, memberService(plan, name, FIRST_PORT + at)])),
    },
    volumes: Object.fromEntries(["tools", "state", ...services.map((name) => `${name}-data`)].map((one) => [one, {}])),
  };
  return {
    files: {
      "compose.yaml": yamlOf(project),
      "member.sh": memberScript(plan, members, RESTORE_ONCE),
      "README.md": composeReadme(plan, services),
    },
    secrets: inTlsDirectory(issueCertificates(plan, services, now)),
    start: START,
  };
}

function memberService(plan: ExportPlan, name: string, port: number): object {
  return {
    image: etcdImage(plan),
    depends_on: { tools: { condition: "service_completed_successfully" } },
    entrypoint: MEMBER_SCRIPT,
    command: ["start", ...etcdFlags(plan)],
    environment: { MEMBER: name, ...environmentOf(plan) },
    ports: [`127.0.0.1:${port}:2379`],
    volumes: [
      `${name}-data:/var/lib/etcd`,
      "state:/state",
      "tools:/tools:ro",
      "./member.sh:/scripts/member.sh:ro,z",
      "./snapshot.db:/snapshot.db:ro,z",
      ...(plan.tls ? MOUNTED_CERTIFICATES.map((file) => `./tls/${file}:/tls/${file}:ro,z`) : []),
    ],
    healthcheck: {
      test: ["CMD", "etcdctl", "endpoint", "health"],
      interval: "10s",
      timeout: "10s",
      start_period: "60s",
    },
    restart: "unless-stopped",
    stop_grace_period: "30s",
    ...RESTRICTED,
    // The snapshot and the keys are readable only by the user who exported them.
    cap_add: ["DAC_OVERRIDE"],
  };
}

function composeReadme(plan: ExportPlan, services: readonly string[]): string {
  const [first, last] = [services[0]!, services.at(-1)!];
  const endpoints = services.map((_, at) => urlOf(plan, "127.0.0.1", FIRST_PORT + at));
  return readme(plan, {
    start: `${commands(...START, `docker compose exec ${first} etcdctl endpoint health --cluster`)}

Each member restores \`snapshot.db\` at its first start only. \`docker compose down\` keeps the data; with \`--volumes\`, it
deletes the data, and the next start begins from the snapshot again.`,
    access: `The client ports are published on loopback only: \`${endpoints.join(",")}\`.`,
    backup: commands(
      `docker compose exec ${first} etcdctl snapshot save /var/lib/etcd/backup.db`,
      `docker compose cp ${first}:/var/lib/etcd/backup.db backup.db`,
    ),
    replace: commands(
      `docker compose rm --stop --force ${last}`,
      `docker volume rm --force ${plan.project}_${last}-data`,
      `docker compose run --rm ${last} rejoin`,
      ...START,
    ),
    restore: restoreCommands(
      `docker compose run --rm -T ${first} ${VERIFY_BACKUP}`,
      // Without --volumes: the volume `state` keeps a member from starting on snapshot.db again.
      "docker compose down",
      `docker volume rm --force ${services.map((name) => `${plan.project}_${name}-data`).join(" ")}`,
      ...services.map((name) => `docker compose run --rm -T ${name} ${RESTORE_BACKUP}`),
      ...START,
    ),
  });
}
