/** The cluster's administrator: changes membership, auth and alarms, and retries after errors and timeouts. */
import { createHash } from "node:crypto";
import { lastRevision, restoreMember } from "../../../core/programs/etcdutl/restore-member.ts";
import { bootstrapMembers } from "../../../core/etcd/membership/initial-cluster.ts";
import type { Member } from "../../../core/etcd/membership/member.ts";
import { EtcdError, type EtcdErrorName } from "../../../core/base/proto/errors.ts";
import { Permission, Permission_Type, UserAddOptions } from "../../../core/base/proto/gen/authpb.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import { emptyImage } from "../../../core/base/platform/simulated-disk.ts";
import type { EtcdServer, RequestContext } from "../../../core/etcd/server/api.ts";
import { Violation } from "../checkers/violation.ts";
import type { Host } from "../world/host.ts";
import { peerUrl } from "../world/member-options.ts";
import type { World } from "../world/world.ts";

/** Simulated time that a change may take while hosts fail and restart. */
const TIMEOUT_MS = 120_000;

/** A snapshot as etcdctl saves it, with its digest. */
export interface Backup {
  readonly file: Buffer;
  /** the member's revision when the snapshot was requested */
  readonly least: number;
}

const backupPath = "/backup.db";
/** approximate number of modifying disk calls in a restore */
const RESTORE_CHANGES = 60;

export class Operator {
  /** a host that the operator neither contacts nor waits for */
  unreachable: Host | undefined;

  constructor(
    private readonly world: World,
    /** advances time until a condition holds or the timeout expires */
    private readonly wait: (happened: () => boolean, withinMs: number) => Promise<boolean>,
  ) {}

  private get reachable(): Host[] {
    return this.world.hosts.filter((host) => host !== this.unreachable);
  }

  /** The member at a host's address, according to the member with the highest applied index. */
  memberAt(host: Host): Member | undefined {
    return this.members().find(({ peerUrls }) => peerUrls.includes(peerUrl(host.name)));
  }

  async add(host: Host, isLearner: boolean): Promise<void> {
    const request = pb.MemberAddRequest.create({ peerURLs: [peerUrl(host.name)], isLearner });
    await this.insist(
      `add ${host.name}`,
      (server, context) => server.cluster.add(request, context),
      () => this.memberAt(host) !== undefined,
    );
  }

  async remove(host: Host): Promise<void> {
    const ID = this.memberAt(host)?.id;
    if (ID === undefined) return;
    const request = pb.MemberRemoveRequest.create({ ID });
    await this.insist(
      `remove ${host.name}`,
      (server, context) => server.cluster.remove(request, context),
      () => this.members().every(({ id }) => id !== ID),
    );
  }

  async promote(host: Host): Promise<void> {
    const request = pb.MemberPromoteRequest.create({ ID: this.memberAt(host)!.id });
    await this.insist(
      `promote ${host.name}`,
      (server, context) => (this.securedLeader() ?? server).cluster.promote(request, context),
      () => this.memberAt(host)?.isLearner === false,
    );
    await this.whenKnown();
  }

  /**
   * A follower forwards a promotion with the client's token, as in etcd. A client that authenticates by certificate
   * must therefore call the leader.
   */
  private securedLeader(): EtcdServer | undefined {
    return this.reachable.find(({ leads, state }) => leads && state!.auth.enabled)?.member;
  }

  /** Starts a host whose member was added, with an empty disk. */
  async join(host: Host): Promise<void> {
    host.stop("kill");
    host.disk.become(emptyImage);
    host.trusted = true;
    const names = this.world.hosts.filter((one) => this.memberAt(one) !== undefined).map(({ name }) => name);
    host.settings = { newCluster: false, initialCluster: new Map(names.map((name) => [name, [peerUrl(name)]])) };
    // the peer that it asks for the member list may not know of it yet: it then exits and is restarted
    host.mayEnd = true;
    while (host.member === undefined) {
      host.start();
      if (!(await this.wait(() => host.member !== undefined || !host.up, TIMEOUT_MS)))
        throw new Violation("progress", `${host.name} does not join within ${TIMEOUT_MS / 1000} s`);
    }
    host.mayEnd = false;
    await this.whenKnown();
  }

  /**
   * Waits until all members have applied the last change. Otherwise the only member that knows of it could fail, and
   * the cluster could not recover without it.
   */
  private async whenKnown(): Promise<void> {
    const shown = (members: readonly Member[]): string =>
      members
        .map(({ id, isLearner }) => `${id}${isLearner ? " learns" : ""}`)
        .sort()
        .join();
    const known = (): boolean => {
      return this.reachable.every(
        ({ state }) => state !== undefined && shown(state.cluster.members()) === shown(this.members()),
      );
    };
    if (!(await this.wait(known, TIMEOUT_MS)))
      throw new Violation("progress", `not all members applied the last change within ${TIMEOUT_MS / 1000} s`);
  }

  /** Replaces a failed member with a new one at the same address. */
  async replace(host: Host, isLearner = false): Promise<void> {
    host.stop("kill");
    await this.remove(host);
    await this.add(host, isLearner);
    await this.join(host);
    if (isLearner) await this.promote(host);
  }

  async enableDowngrade(version: string): Promise<void> {
    const request = pb.DowngradeRequest.create({ action: pb.DowngradeRequest_DowngradeAction.ENABLE, version });
    await this.insist(
      `downgrade enable ${version}`,
      (server) => server.maintenance.downgrade(request),
      () => this.world.hosts.some(({ state }) => state?.cluster.downgradeInfo().enabled === true),
    );
  }

  /** Raises the alarm as a member does when its quota is exceeded. */
  async raiseNoSpace(): Promise<void> {
    await this.command("raise NOSPACE", ({ maintenance, memberId }, context) =>
      maintenance.alarm(
        pb.AlarmRequest.create({
          action: pb.AlarmRequest_AlarmAction.ACTIVATE,
          alarm: pb.AlarmType.NOSPACE,
          memberID: memberId,
        }),
        context,
      ),
    );
  }

  /** etcdctl alarm disarm: one request per active alarm. The alarms may be raised again. */
  async disarm(): Promise<void> {
    await this.command("alarm disarm", async ({ maintenance }, context) => {
      const { alarms } = await maintenance.alarm(
        pb.AlarmRequest.create({ action: pb.AlarmRequest_AlarmAction.GET }),
        context,
      );
      for (const alarm of alarms)
        await maintenance.alarm(
          pb.AlarmRequest.create({ action: pb.AlarmRequest_AlarmAction.DEACTIVATE, ...alarm }),
          context,
        );
    });
  }

  /** Enables auth for users who authenticate by certificate. All have full access until `allow` revokes it. */
  async secure(users: readonly string[]): Promise<void> {
    const options = UserAddOptions.create({ noPassword: true });
    for (const name of ["root", ...users]) {
      await this.command(
        `user add ${name}`,
        ({ auth }, context) => auth.userAdd(pb.AuthUserAddRequest.create({ name, options }), context),
        "UserAlreadyExists",
      );
      await this.command(
        `role add ${name}`,
        ({ auth }, context) => auth.roleAdd(pb.AuthRoleAddRequest.create({ name }), context),
        "RoleAlreadyExists",
      );
      await this.command(`user grant-role ${name}`, ({ auth }, context) =>
        auth.userGrantRole(pb.AuthUserGrantRoleRequest.create({ user: name, role: name }), context),
      );
      if (name !== "root") await this.allow(name, true);
    }
    await this.command("auth enable", ({ auth }, context) => auth.enable(pb.AuthEnableRequest.create(), context));
  }

  /** Grants or revokes a user's read and write access to all keys. */
  async allow(user: string, isAllowed: boolean): Promise<void> {
    const everything = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };
    const perm = Permission.create({ ...everything, permType: Permission_Type.READWRITE });
    if (isAllowed)
      await this.command(`role grant-permission ${user}`, ({ auth }, context) =>
        auth.roleGrantPermission(pb.AuthRoleGrantPermissionRequest.create({ name: user, perm }), context),
      );
    else
      await this.command(
        `role revoke-permission ${user}`,
        ({ auth }, context) =>
          auth.roleRevokePermission(pb.AuthRoleRevokePermissionRequest.create({ role: user, ...everything }), context),
        "PermissionNotGranted",
      );
  }

  /** Retries until the call succeeds. @param already the error that means that an earlier attempt succeeded */
  private async command(
    what: string,
    call: (server: EtcdServer, context: RequestContext) => Promise<unknown>,
    already?: EtcdErrorName,
  ): Promise<void> {
    let done = false;
    const tried = async (server: EtcdServer, context: RequestContext): Promise<void> => {
      try {
        await call(server, context);
      } catch (error) {
        if (already === undefined || !(error instanceof EtcdError) || error.reason !== already) throw error;
      }
      done = true;
    };
    await this.insist(what, tried, () => done);
  }

  /** etcdctl snapshot save */
  async save(host: Host): Promise<Backup> {
    const server = host.member!;
    const least = server.revision();
    const parts: Buffer[] = [];
    const all = async (): Promise<void> => {
      const database = await server.maintenance.snapshot();
      for await (const part of database.read()) parts.push(part);
      database.release();
    };
    await this.world.settled(all());
    const content = Buffer.concat(parts);
    return { file: Buffer.concat([content, createHash("sha256").update(content).digest()]), least };
  }

  /**
   * etcdutl snapshot restore on every host, onto an empty disk. If a host loses power meanwhile, its disk is cleared
   * and the restore starts again.
   * @param powerCut returns the disk change at which the host loses power, if any
   * @returns the snapshot's revision
   */
  async restore(file: Buffer, bump: number, powerCut: (changes: number) => number | undefined): Promise<number> {
    const { world } = this;
    const clock = world.timeline.clock();
    const members = bootstrapMembers(new Map(world.hosts.map(({ name }) => [name, [peerUrl(name)]])), "restored");
    let revision = 0;
    for (const { name, disk } of world.hosts) {
      const self = members.find((member) => member.name === name)!;
      const restored = async (): Promise<boolean> => {
        disk.become(emptyImage);
        disk.plant(backupPath, file);
        const cut = powerCut(RESTORE_CHANGES);
        if (cut !== undefined) disk.stopAfter(cut);
        try {
          await restoreMember(
            disk,
            clock,
            {
              snapshot: backupPath,
              snapDir: "/data/member/snap",
              walDir: "/data/member/wal",
              members,
              self,
              skipHashCheck: false,
              bump,
            },
            () => undefined,
          );
        } catch (error) {
          if (cut === undefined) throw error;
          return false;
        } finally {
          if (cut !== undefined) disk.crash();
        }
        return true;
      };
      while (!(await world.settled(restored()))) world.note(undefined, `${name} lost power during a restore`);
      revision = (await world.settled(lastRevision(disk, "/data/member/snap/db"))) - bump;
    }
    return revision;
  }

  private members(): readonly Member[] {
    const [newest] = this.world.hosts
      .filter(({ member }) => member !== undefined)
      .sort((a, b) => b.member!.appliedIndex() - a.member!.appliedIndex());
    return newest?.state?.cluster.members() ?? [];
  }

  /** @throws Violation if it does not succeed in time */
  private async insist(
    what: string,
    call: (server: EtcdServer, context: RequestContext) => Promise<unknown>,
    done: () => boolean,
  ): Promise<void> {
    const { world } = this;
    const end = world.timeline.now + TIMEOUT_MS;
    let last = "no member was reachable";
    while (!done()) {
      if (world.timeline.now > end)
        throw new Violation("progress", `${what}: not within ${TIMEOUT_MS / 1000} s: ${last}`);
      const [server] = this.reachable.flatMap(({ member }) => member ?? []).sort(() => world.random.float() - 0.5);
      let over = server === undefined;
      const timeout = new AbortController();
      if (server !== undefined) {
        world.note(undefined, `${what}: the operator calls ${server.name}`);
        const report = (text: string): void => {
          last = text;
          world.note(undefined, `${what}: ${text}`);
          over = true;
        };
        call(server, { signal: timeout.signal, token: undefined, commonName: "root" }).then(
          () => report("answered"),
          (error: Error) => report(error.message),
        );
      }
      await this.wait(() => over || done(), 8000);
      timeout.abort();
      if (!done()) await this.wait(done, 1000);
    }
  }
}
