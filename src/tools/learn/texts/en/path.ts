/**
 * The narrative that connects the scenes of the learning path. Each scene opens with what came `before` and what is at
 * `stake`, and its last stop leads into the next scene. None of these texts may give away a scene's answers.
 */
export const path = {
  'same-log': {
    before: 'One computer can crash and lose everything, so Raft runs a service on several servers.',
    stake: 'If their copies of the data differ, a client gets wrong answers after a crash.',
    handOver: 'Next: Who made S1 the leader, which decides this order?',
  },
  'first-election': {
    before: 'Servers stay equal if one leader decides the order of the commands. Here are five servers without one.',
    stake: 'Until the servers agree on a leader, they cannot take a single command.',
    handOver: 'Next: What if two timers run out together?',
  },
  'split-vote': {
    before:
      'So far, one timer always ran out well before the others. The five servers start again, and S5 will lead and crash.',
    stake: 'If candidates keep getting in each other’s way, the cluster never has a leader again.',
    handOver: 'Next: What if a server crashes right after its vote?',
  },
  'one-vote-per-term': {
    before: 'A leader needs a majority, and each server has one vote in a term. Three servers are enough to test this.',
    stake: 'If one server could vote twice, one term could have two leaders.',
    handOver: 'Next: How does the elected leader make a command safe?',
  },
  'lagging-commit': {
    before: 'Three servers elect S1 again, and this time the client C1 has a command for it.',
    stake: 'Once a client has been told OK, its command must survive a crash of the leader.',
    handOver: 'Next: What if the network cuts the leader off from the majority?',
  },
  'two-leaders': {
    before:
      'A leader needs a majority to commit a command. Now the network will split five servers into two and three.',
    stake: 'If both sides committed commands, clients would see two different truths.',
    handOver: 'Next: How does a leader repair the logs after many such splits?',
  },
  'repairing-logs': {
    before: 'Many splits and crashes have left seven different logs. The servers are called L and a to f here.',
    stake: 'The new leader must make all logs equal, although it can see only its own.',
    handOver: 'Next: If the log of the leader always wins, who may become the leader?',
  },
  'who-could-win': {
    before: 'A leader replaces every entry that conflicts with its own log. These five servers need a new leader.',
    stake: 'A leader that lacks a committed entry would erase it on all servers.',
    handOver: 'Next: Is every entry that a majority has also committed?',
  },
  'old-term-trap': {
    before: 'Voters prefer the log whose last entry has the newer term. Now two leaders will crash in turn.',
    stake: 'If a leader commits an entry too early, a client is told OK for a command that is lost later.',
    handOver: 'Next: What may a leader do that has already been replaced?',
  },
  'deposed-leader-commits': {
    before:
      'A leader commits an entry of its own term when a majority has it. But S1 will be replaced without knowing it.',
    stake: 'If an old and a new leader disagree about what is committed, a command is lost.',
    handOver: 'This was the last scene.',
  },
};
