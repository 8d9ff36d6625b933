import { fillTemplate } from '../template.ts';

/** Texts for the pins that mark actions on the timeline. */
export const pins = {
  region: 'Actions on the timeline',
  orders: {
    TimeOut: 'time out',
    Retry: 'retry',
    TakeSnapshot: 'snapshot',
    TransferLeadership: 'hand over',
    addServer: 'add',
    removeServer: 'remove',
    change: 'change',
  },
  steering: {
    elect: {
      sentence: (server: string) => `make ${server} the leader`,
      label: (server: string) => `elect ${server}`,
    },
    replicate: {
      sentence: (server: string, to: string | null) => `copy ${server}’s log to ${to ?? 'all that it can reach'}`,
      label: (server: string, to: string | null) => `copy ${server}→${to ?? 'all'}`,
    },
    fails: (command: string) => `“${command}” fails in this what-if.`,
    help: 'Click the pin or press Enter to see the result. Delete removes it.',
  },
  at: (action: string, ms: string) => `${action} at ${ms} ms`,
  remove: (action: string) => `Remove “${action}”`,
  several: (count: number) => `${count} actions`,
  help: 'Click the pin or press Enter to go there, or for a command’s history. Drag it or use the arrow keys to move it. Delete removes it.',
  onRelease: 'This run is long, so it is replayed when you let go.',
  lapsed: (count: number) =>
    fillTemplate('{count} {count:action has|actions have} a different effect in this what-if.', { count }),
  ignored: (action: string, reason: string) => `“${action}” does nothing: ${reason}.`,
  otherMessage: (action: string, instead: string) => `“${action}” has become “${instead}”.`,
};
