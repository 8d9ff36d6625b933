/** Texts for the what-ifs and their comparison. */
export const branches = {
  title: 'Runs',
  choose: (name: string) => `${name}: choose another run`,
  remarksRegion: 'Notes and what-ifs',
  about: 'Changing the past starts a what-if. The original run is kept.',
  name: 'Name of the run',
  rename: 'Rename',
  renameName: (name: string) => `Rename ${name}`,
  switchToName: (name: string) => `Show ${name}`,
  current: 'On screen',
  root: 'From the start',
  fork: (parent: string, step: number) =>
    step === 0 ? `A variant of “${parent}”` : `Leaves “${parent}” after event ${step}`,
  compare: 'Side by side',
  compareName: (name: string) => `Side by side with ${name}`,
  remove: 'Delete',
  removeName: (name: string) => `Delete ${name}`,

  at: (time: string) => `${time} ms`,
  notDone: 'Not done',
  after: (step: number) => `after event ${step}`,
  waits: 'waiting for its event',
  without: (action: string) => `without: ${action}`,
  with: (action: string) => `with: ${action}`,

  inherited: (changes: string) => `This uses the current cluster (${changes}).`,
  variant: {
    opened: (old: string) => `This is a what-if with the same actions. The old run is kept as “${old}”.`,
    name: (changes: readonly string[]) => changes.slice(0, 2).join(', ') + (changes.length > 2 ? ', …' : ''),
    flag: (setting: string, isOn: boolean) => `${setting} ${isOn ? 'on' : 'off'}`,
    value: (setting: string, value: string) => `${setting}: ${value}`,
    rule: (rule: string, isBroken: boolean) => `${isBroken ? 'broken' : 'fixed'}: ${rule}`,
    secretRule: 'a hidden change to the rules',
    raftRule: (rule: string) => `Raft’s own ${rule} rule`,
    customRule: (rule: string) => `a custom ${rule} rule`,
    raftCode: 'Raft’s own code',
    customRules: 'Custom rules (clear one to use Raft’s own)',
    settingsLeftOut: (hosts: readonly string[]) => `The settings for ${hosts.join(', ')} were left out.`,
    widenedPartition: 'Each new server is on the largest side of the partition.',
    startDoesNotFit: (servers: number) =>
      `This run’s starting state does not work with a cluster of ${servers}. Start a new cluster instead.`,
    stopDoesNotFit: (stop: number, reason: string) =>
      `Stop ${stop} does not fit these settings: ${reason}. Change or delete that stop first.`,
    lacks: {
      event: (action: string) => `“${action}” has not happened: it is still waiting for its event.`,
      hosts: (action: string) => `“${action}” was skipped: it does not apply to these servers and clients.`,
    },
  },

  stillCut: (cuts: readonly string[]) => `Still cut from before: ${cuts.join('; ')}.`,
  stillPartitioned: (sides: string) => `Still split from before: ${sides}.`,

  /** How a what-if from a link differs from its original. */
  received: {
    tag: 'Changed in this what-if',
    scriptTag: 'Changed in this script',
    rewritten: 'This script takes the place of the earlier run.',
    list: (items: readonly string[], more: number) => items.join('; ') + (more > 0 ? `; and ${more} more` : ''),
    repeated: (action: string, fromMs: string, everyMs: number) => `${action} every ${everyMs} ms from ${fromMs} ms`,
    settings: (settings: string) => `It runs with “${settings}”.`,
    moved: (actions: string, fromMs: number, toMs: number) =>
      `“${actions}” happens at ${toMs} ms instead of ${fromMs} ms.`,
    added: (actions: string) => `Added: ${actions}.`,
    addedAtLine: (actions: string, line: number) => `Added at line ${line}: ${actions}.`,
    removed: (actions: string) => `Removed: ${actions}.`,
    withoutRest: { scene: 'The rest of the scene is left out.', script: 'The rest of the script is left out.' },
  },

  side: {
    title: 'Side by side',
    close: 'Stop comparing',
    changed: (name: string) => `Changed in “${name}”`,
    quote: (line: string) => `“${line}”`,
    partAtLine: (line: number) => `They first differ in line ${line}.`,
    part: (step: number, time: string) => `They first differ at event ${step}, ${time} ms.`,
    together: 'The two runs are the same so far.',
    mark: 'First difference',
    current: 'Active run',
    goThere: 'Make active',
    goThereName: (name: string) => `Make active: ${name}`,
  },
};
