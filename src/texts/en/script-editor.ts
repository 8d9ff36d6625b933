/** Texts for opening, changing and sharing a script. The editor adds its own. */
export const scriptEditor = {
  writtenRun:
    'This script retells your run without its timing and most heartbeats, so followers may learn of a commit at another moment.',
  replacedRun: 'This script starts a new run.',
  completions: 'Completions',
  selectionDeleted: 'Selection deleted',
  controlCharacter: 'Control character',
  handOut: 'Change this script. To hand it out, click Share, and then For students.',
  backToRun: 'Back to your run',
  titles: {
    exercise: 'Homework 1',
    takeover: 'Can a server without the entry take over?',
    figure8: 'Is an entry safe once a majority has it?',
    logs: 'Who can win with these logs?',
    partition: 'Can two leaders both commit?',
    splitVote: 'What happens after a split vote?',
    staleRead: 'Can an old leader answer a read?',
    pause: 'What happens while the leader is frozen?',
    lostDisk: 'Does a committed entry survive a lost disk?',
    secondVote: 'What if a server votes twice?',
  },
  laterLineFails: 'After this change, the script stops at line {line}: “{text}”.',
  electionCorrected:
    'If this link is from version 0.8.0 or earlier, its elections may run differently now. Those versions left out some voters.',
  oneWayCorrected:
    'If this link is from version 0.6.0, it may run differently now. That version wrongly dropped some requests at a one-way cut.',
  outdated: 'The picture shows the saved run. From line {line} on, the script plays differently today.',
  version: 'version {number}',
  markdown: 'The script with its verdicts',
  copyMarkdown: 'Copy as Markdown',
  markdownCopied: 'Script copied.',
  openLink: 'Open in Raftlight',
  replacedLogs: 'These steps lead to your logs.',
  backToLogs: 'Back to your logs',
} as const;
