import { at } from '#base/assert.ts';
import type { ServerEdit } from '#engine/cluster/edit.ts';
import type { ClusterAction } from '#engine/cluster/types.ts';
import type { Operation } from '#raft/command.ts';
import type { ServerId } from '#raft/configuration.ts';
import { CLIENT, type ClusterOptions, TestCluster } from '../../../raft/test-cluster.ts';

/**
 * A manually stepped cluster that finishes its disk writes after every action, so that one script works on disks of any
 * speed. On a slow disk each write still takes a step of its own, which the monitor observes separately.
 */
export class ScriptedCluster extends TestCluster {
  constructor(options: ClusterOptions) {
    super({ byHand: true, ...options });
  }

  override act(...actions: readonly ClusterAction[]): this {
    for (const action of actions) {
      super.act(action);
      this.untilTrue(() => this.run.hosts.every(({ writes }) => writes.length === 0));
    }
    return this;
  }

  edit(server: ServerId, edit: ServerEdit): this {
    return this.act({ do: 'tell', address: server, order: { type: 'Edit', edit } });
  }

  /** Has the leader commit an operation with these followers, and answer the client. */
  commit(leader: ServerId, followers: readonly ServerId[], operation: Operation): this {
    return this.ask(leader, operation).settle(CLIENT, leader, ...followers);
  }

  deliverLatest(from: number, to: number): this {
    const messages = this.between(from, to);
    return this.act({ do: 'deliver', message: at(messages, messages.length - 1) });
  }

  duplicate(from: number, to: number): this {
    return this.act({ do: 'duplicate', message: at(this.between(from, to), 0) });
  }

  /** Starts an election in which the voter is forced to grant its vote. */
  electByForce(candidate: ServerId, voter: ServerId): this {
    this.dropAll().timeOut(candidate);
    const request = at(this.between(candidate, voter), 0);
    return this.act({ do: 'decide', message: request, answer: true }).deliver(voter, candidate);
  }
}
