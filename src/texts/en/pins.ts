import type { ClusterAction } from '../../engine/cluster/types.ts';
import { fillTemplate } from '../text.ts';

/** Texts for the pins that mark actions on the timeline. */
export const pins = {
  region: 'Actions on the timeline',
  /** A pin's label. The name of the server follows it if the action has one. */
  labels: {
    crash: 'crash',
    restart: 'restart',
    pause: 'freeze',
    resume: 'unfreeze',
    wipe: 'wipe',
    join: 'start',
    cut: 'cut',
    heal: 'restore',
    partition: 'partition',
    healAll: 'heal',
    setLink: 'network',
    drop: 'drop',
    hold: 'hold',
    release: 'release',
    deliver: 'deliver',
    decide: 'decide',
    duplicate: 'duplicate',
    delay: 'delay',
    shorten: 'shorten',
    fireTimer: 'timeout',
    freezeTimer: 'stop timer',
    unfreezeTimer: 'start timer',
    takeMessage: 'deliver',
    takeTimer: 'timeout',
    takeWrite: 'write',
    setClock: 'clock',
    setDisk: 'disk',
    setSwitches: 'settings',
    tell: 'tell',
  } satisfies Record<ClusterAction['do'], string>,
  at: (action: string, ms: string) => `${action} at ${ms} ms`,
  several: (count: number) => `${count} actions`,
  help: 'Drag the pin or use the arrow keys to move it. Delete removes it, and Enter goes to it.',
  onRelease: 'This run is long, so it is replayed when you let go.',
  lapsed: (count: number) =>
    fillTemplate('{count} {count:action does|actions do} something else in this what-if.', { count }),
  ignored: (action: string, reason: string) => `“${action}” does nothing: ${reason}.`,
  otherMessage: (action: string, instead: string) => `“${action}” has become “${instead}”.`,
};
