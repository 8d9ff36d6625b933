const MEASURED_ELECTIONS =
  'The published curves were measured with real servers. Here, messages take 0.5 to 2 ms, disk writes take 0.4 to 4.8 ms, and timeouts are whole milliseconds. These timings give the closest match to the published curves. After the crash, four servers are left. Two of them have logs that are too short to win an election.';

const MEASURED_SERVICE =
  'The published curves were measured with real servers. Here, a message takes 0.15 ms and a disk write 0.33 ms. A server needs 0.034 ms to handle a command, and 0.008 ms to send an entry to another server. These timings give the closest match to the published curves.';

/** Texts for experiments, which answer a question with thousands of runs. */
export const experiments = {
  about:
    'Raftlight simulates a cluster thousands of times and measures the results. Each run has its own random delays.',
  cluster: 'Cluster',
  clusterOnShow: 'Current cluster',
  networks: {
    oneDataCentre: 'One data centre',
    threeZones: 'Three zones in one region',
    threeRegions: 'Three regions',
    fiveRegions: 'Five regions',
  },
  /** Describes the message and disk latencies of each network. */
  networksAbout: {
    oneDataCentre: '3 servers. A message takes 0.1 to 0.25 ms, a disk write 1 to 10 ms.',
    threeZones: '3 servers. A message takes 0.5 to 1.7 ms, a disk write 1 to 10 ms.',
    threeRegions:
      'Virginia, Oregon and Ireland. Round trips take 67 ms (Virginia–Oregon), 73 ms (Virginia–Ireland) and 122 ms (Oregon–Ireland).',
    fiveRegions:
      'Virginia, Oregon, Ireland, Tokyo and São Paulo. Round trips take from 67 ms (Virginia–Oregon) to 264 ms (Tokyo–São Paulo).',
  },
  others: 'What you can measure',
  bestTimeout: 'The best election timeout',
  /** The question of the first experiment. */
  whichTimeout: 'Which election timeout suits this network?',
  vary: 'Setting to vary',
  varyNothing: 'None',
  varyAlso: 'One curve per value of',
  values: 'Values',
  valuesAbout: 'Separate values with commas. Write a range as 150..300.',
  runs: 'Runs per value',
  start: 'Start',
  stop: 'Stop',
  saveCsv: 'Save as CSV',
  saveSvg: 'Save as SVG',
  savePng: 'Save as PNG',
  copyLink: 'Copy link',
  showSlowest: 'Show the slowest run',
  table: 'Numbers',
  playing: '{done} of {all} runs',

  measures: {
    newLeader: 'Time to a new leader',
    newLeaderHeard: 'Time until all servers know the leader',
    splitVotes: 'Split votes after a crash',
    firstLeader: 'Time to the first leader',
    firstSplitVotes: 'Split votes at the start',
    withoutLeader: 'Time without a leader per year',
    latency: 'Command latency',
    throughput: 'Throughput',
    lostCommands: 'Commands with a lost reply',
    returningServer: 'How PreVote helps when a server returns',
    cutConnection: 'How PreVote helps when a connection is cut',
  },
  measuresAbout: {
    newLeader: 'The time from a leader crash until a new leader is elected.',
    newLeaderHeard: 'The time from a leader crash until every other running server has heard from the new leader.',
    splitVotes: 'How often the first term after a leader crash ends without a leader.',
    firstLeader: 'The time from cluster startup until a leader is elected.',
    firstSplitVotes: 'How often the first term after cluster startup ends without a leader.',
    withoutLeader:
      'The time per year without a leader if the leader crashes once a month. This includes elections caused by late or lost heartbeats.',
    latency: 'How long a client waits for the reply to its command.',
    throughput:
      'How many commands the cluster completes per second. One command is in flight at a time, unless you vary that.',
    lostCommands:
      'The leader crashes while clients send commands. This counts the commands that are executed without their clients ever finding out.',
    returningServer:
      'A follower is cut off from all other servers for a while, and then returns. How often does that force the leader to step down?',
    cutConnection:
      'The connection between the leader and one follower is cut for a while; all the others keep working. How often does that force the leader to step down?',
  },
  units: {
    ms: 'ms',
    share: 'share of elections',
    leaderLost: 'Share of runs in which the leader is deposed',
    perSecond: 'commands per second',
    secondsPerYear: 'seconds per year',
    commands: 'commands',
  },
  settings: {
    timeoutMs: 'Shortest election timeout (ms)',
    slowdown: 'Network and disk slowdown factor',
    jitterMs: 'Max extra message delay (ms)',
    crashed: 'Crashed servers',
    voters: 'Voting servers',
    commandsAtOnce: 'Concurrent commands',
    commandsPerSecond: 'Commands sent per second',
    cutTimeouts: 'Cut duration (in shortest election timeouts)',
    servers: 'Servers',
    clients: 'Clients',
    electionTimeoutMs: 'Election timeout (ms)',
    timeoutStepMs: 'Election timeout granularity (ms)',
    heartbeatMs: 'Heartbeat interval (ms)',
    clientTimeoutMs: 'Client timeout (ms)',
    commandWorkMs: 'Time to handle a command (ms)',
    entryWorkMs: 'Time to send an entry (ms)',
    latencyMs: 'Message latency (ms)',
    lossPercent: 'Lost messages (%)',
    duplicatePercent: 'Duplicated messages (%)',
    writeMs: 'Disk write (ms)',
  },
  connection: 'Latency {from}–{to} (ms)',

  shareOfRuns: 'Share of runs',
  columns: {
    mean: 'Mean',
    error: 'Standard error',
    median: 'Median',
    p90: '90th percentile',
    p99: '99th percentile',
    most: 'Max',
    missing: 'No result',
  },
  publishedPoints: 'Circles: published by Ongaro (2014)',
  missing: '{missing} of {runs} runs failed to elect a leader within 100 election timeouts.',

  recommended: 'Recommended: election timeouts from {low} to {high} ms, and a heartbeat every {heartbeat} ms.',
  because: 'This works even if messages and disks take {factor} times as long as planned.',
  cliff: 'Timeouts of {low} ms or less fail at a {factor}× slowdown.',
  noRecommendation: 'None of the timeouts tested keeps a stable leader, so none is recommended.',
  checkNetwork: 'Check this cluster’s message loss and heartbeat interval in its settings.',
  noneWorks:
    'None of the timeouts tested keeps a stable leader if messages and disks take {factor} times as long as planned. Check this cluster’s message loss and heartbeat interval.',
  costs:
    'With timeouts of {low} to {high} ms and one leader crash a month, there is no leader for {planned} a year. That changes to {ifSlower} if everything takes {slower} times as long, and {ifSlowest} if it takes {slowest} times as long.',
  durations: { seconds: '{count} s', minutes: '{count} minutes', hours: '{count} hours', days: '{count} days' },
  tryAnother: 'Try another timeout',
  pauses:
    'Can your servers pause for longer than {low} ms, for example during garbage collection? If so, choose a longer timeout.',
  notFinal: 'This answer is provisional. The remaining runs may change it.',
  stopped: 'Stopped after {done} of {all} runs.',
  onlySome: 'Only {done} of {all} runs',
  startAgain: 'Start again',
  /** A label in the plot's legend. */
  recommendedHere: 'recommended',
  chosenHere: 'chosen',
  /** Labels the region of the plot in which timeouts are too short to keep a leader. The label is wrapped at spaces. */
  tooShort: 'Too short',
  tooShortIf: 'Too short at a {factor}× slowdown',
  tooShortAt: 'Too short at {factor}×',
  planned: 'as planned',
  slower: '{factor} times as long',

  preVoteSaves: 'PreVote would have prevented {percent}% of these elections.',
  preVoteSavesNone: 'PreVote would not have prevented any elections here.',
  preVoteCounts: 'The leader is deposed in {off} of {runs} runs without PreVote, and in {on} with it.',

  figures: {
    '9.3': 'Figure 9.3: when the first server times out',
    '9.5': 'Figure 9.5: split votes with a fixed latency',
    '9.6': 'Figure 9.6: split votes with a variable latency, 1 of 5 servers crashed',
    '9.6b': 'Figure 9.6: the same with 2 crashed',
    '9.7': 'Figure 9.7: average time to a new leader',
    '9.8a': 'Figure 9.8 (a): how random timeouts help',
    '9.8b': 'Figure 9.8 (b): shorter and longer timeouts',
    '9.9': 'Figure 9.9: elections across a continent',
    '9.10': 'Figure 9.10: the same with different logs',
    '10.3a': 'Figure 10.3 (a): throughput',
    '10.3b': 'Figure 10.3 (b): latency',
  },
  /** How the setup differs from the published one. */
  figuresAbout: {
    '9.3':
      'Timeouts range from 5000 to 6000 ms, and messages arrive instantly. The published curves come from the formula in section 9.1.',
    '9.5': 'Timeouts are drawn from a 1000 ms range. The published curves come from the formula in section 9.2.',
    '9.6':
      'Timeouts are drawn from a 1000 ms range. The published numbers are read from the contour lines of the graph for five servers and one failure.',
    '9.6b':
      'Timeouts are drawn from a 1000 ms range. The published numbers are read from the contour lines of the graph for five servers and two failures.',
    '9.7':
      'Messages take 10 ms. The published curves come from the formula in section 9.3. The formula ignores the 10 ms that the last heartbeat takes to arrive. It also assumes that all elections are alike, which is not true if timeouts are short.',
    '9.8a': MEASURED_ELECTIONS,
    '9.8b': MEASURED_ELECTIONS,
    '9.9':
      'The setup matches the published one: messages take 30 to 40 ms, timeouts range from 300 to 600 ms, and disk writes are instant.',
    '9.10':
      'As in figure 9.9, but all logs differ. The published simulation counts a leader only once it has lasted for 16 heartbeats; here the first one counts.',
    '10.3a': MEASURED_SERVICE,
    '10.3b': MEASURED_SERVICE,
  },

  problems: {
    unknownSetting: 'There is no setting “{name}”.',
    meant: 'Did you mean “{meant}”?',
    badNumber: '“{name}” takes numbers from {least} to {most}.',
    editedCode: 'Experiments cannot measure edited code. Go back to Raft’s code first.',
    noRaft: 'The servers in this lesson do not run Raft, so there are no elections to measure.',
    noMajority:
      '{running} of {servers} servers would be running, and {needed} are needed to elect a leader. Use more servers, or fewer crashed ones.',
    tooFewServers:
      'This experiment crashes the leader, and then a cluster of one or two servers has no majority. Use at least three servers.',
    noValues: 'Enter at least one value for “{name}”.',
    tooMany: 'This would take {runs} runs. The limit is {most}: use fewer values or fewer runs.',
    badRuns: 'The number of runs must be a whole number from 1 to {most}.',
  },
} as const;
