import { fillTemplate } from '#texts/template.ts';

/** Texts for the page that opens the logs of a real cluster. */
export const logsWindow = {
  title: 'What went wrong?',
  about: 'Open a cluster’s logs or a trace from your own Raft implementation. The files stay in your browser.',
  toSymptoms: 'No files? Find a bug from its symptom',
  ofCluster: 'Cluster logs',
  drop: 'Drop or paste the logs from all servers here',
  formats:
    'Raftlight reads logs from etcd, Consul, Nomad, Vault, rqlite and Kafka (KRaft), plain or as .gz. It was tested on real etcd, Consul, Nomad and Vault clusters, but on only one standalone Kafka controller and no real rqlite logs. It misses outages that leave no evidence in the logs you open.',
  getLogs: 'Collect logs from all servers, starting a few minutes before the problem. On each machine, for example:',
  choose: 'Choose files',
  other: 'Open other logs',
  pasted: 'pasted text',
  reading: (names: string) => `Reading ${names}`,
  stop: 'Stop',
  failed: (problem: string) =>
    `The files could not be read: ${problem}. If a file is compressed, check that it is complete, or unpack it first.`,
  nothing: (names: string) =>
    `Nothing in ${names} was recognized as a Raft log line. Logs from etcd, Consul, Nomad, Vault, rqlite and Kafka (KRaft) are supported.`,
  described: 'The format description is loaded. Now choose the logs.',
  badDescription: (problem: string) => `The format description has an error. ${problem}`,
  neutral: 'Hide names and addresses',
  copy: 'Copy for a ticket',
  copyAbout: 'Copies the report as Markdown and saves the timeline picture that it refers to.',
  copied: (picture: string) => `Text copied. The picture was saved as ${picture}.`,
  copiedPart: (some: number, all: number) =>
    `The logs contain ${all} events. This text lists the ${some} around the time in the picture. To list them all, run raftlight logs --markdown.`,
  savedInstead: (text: string, picture: string) =>
    `Your browser blocked clipboard access, so the text was saved as ${text}, and its picture as ${picture}.`,
  showLines: 'Show the log lines',
  oneOf: (outages: number, from: string, to: string) =>
    `${outages > 1 ? `One of ${outages} outages` : 'One outage'}, from ${from} ${to === '' ? 'on' : `to ${to}`}`,
  outage: (nth: number, outages: number) => `Outage ${nth} of ${outages}`,
  previous: 'Previous outage',
  next: 'Next outage',
  moreOutages: (outages: number) => fillTemplate('{outages} {outages:more outage|more outages}', { outages }),
  otherEvents: (events: number) => fillTemplate('{events} other {events:event|events}, by time', { events }),
  more: (left: number) => `${left} more`,
  noContact: 'no contact',
  play: 'Simulate from here',
  playAbout: 'Starts a simulated cluster with the roles, terms and faults of this moment.',
  playTitle: (time: string) => `A real cluster at ${time}`,
  playNote: (knowsLogs: boolean, left: number) =>
    `Roles, terms and faults come from the logs. The timeouts are assumed. ${knowsLogs ? 'The entries are placeholders, and the leader’s followers are assumed to be up to date.' : 'The logs show no entries, so all Raft logs are assumed to be equal.'}${left === 0 ? '' : ` ${fillTemplate('{left} {left:server is|servers are}', { left })} left out, as scenarios have at most 9.`}`,
  lanes: 'All servers over time',
  /** Text alternative of the drawing for screen readers. */
  lanesAbout: 'The servers over time. The report gives the same information as text.',
  legend:
    'Thick: leader. Dashed: candidate. Hatched: not running. Shaded: no leader. Lightly shaded: possibly no leader. Number and colour: term.',
  pictureTitle: (from: string, to: string) => `The cluster’s servers from ${from} to ${to} UTC`,
  wholeTime: 'Full time range',
  noLeader: 'No leader',
  notRunning: 'not running',
  /** Shown when the logs do not reveal how long a link was cut. */
  endUnknown: 'end unknown',
  counted: 'only counted',
  unknown: 'unknown',
  sealed: 'sealed',
  formerLeader: 'former leader',
  /** Marks what no log line states. */
  inferred: '(inferred)',
  causeInferred: '(cause inferred)',
  noLog: 'no log',
  cutOff: 'cut off',
  /**
   * Says which log lines support a finding. If they come from several logs, the wording marks the finding as an
   * inference.
   */
  lines: (lines: number, logs: number) =>
    logs > 1
      ? `Inferred from ${lines} lines in ${logs} logs`
      : fillTemplate('{lines} {lines:log line|log lines}', { lines }),
};
