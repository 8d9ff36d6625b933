const PASSES_ON = '{who} forwards the lookup to {to}';

/** Event texts for Chord. A key is a position on the identifier ring. */
export const chordTitles = {
  hashes: 'SHA-1 maps {name} to key {key}',
  asksHolder: PASSES_ON,
  asksPredecessor: PASSES_ON,
  asksSuccessor: PASSES_ON,
  asksNearest: PASSES_ON,
  answersItself: '{who} itself is responsible for key {key}',
  storesValue: '{who} stores {value} under key {key}',
  hasValue: '{who} has key {key}',
  hasNoValue: '{who} has nothing under key {key}',
  hasStored: '{value} is stored under key {key}',
  learnsValue: '{who} has the value for key {key}',
  learnsOfNoValue: '{who} finds nothing under key {key}',
  setsFinger: '{who} updates a finger',
  wantsToJoin: '{who} asks {through} to let it join',
  findsNobody: '{who} finds no node in the ring',
  letsIn: '{who} knows where {newcomer} belongs',
  joins: '{who} joins the ring',
  hearsOfCloser: '{who} learns about {closer}',
  findsSuccessor: '{who} has a new successor: {successor}',
  takesPredecessor: '{who} has a new predecessor: {predecessor}',
  getsPredecessor: '{who} has a new predecessor: {predecessor}',
  getsKeys: '{who} gets keys from {from}',
  dropsKeys: '{who} keeps {kept}, so the put of {keys} is lost',
  losesNode: '{who} gives up on {gone}',
  namesPredecessor: '{who} reports its predecessor to {to}',
  keepsSuccessor: '{who} keeps {successor} as its successor',
  doubtsPredecessor: '{who} asks whether {predecessor} is still running',
  checksSuccessor: '{who} checks its successor',
} as const;

export const chordSentences = {
  hashes: '{who} computes the SHA-1 of {name}. On this ring, that is key {key}.',
  asksHolder:
    '{who}’s successor, {to}, is the first node at or after key {key}. That makes {to} responsible for the key, so {who} forwards the lookup there.',
  asksPredecessor:
    '{who} is responsible only for the keys between {to} and itself. Key {key} is not one of them, so {who} forwards the value to {to}.',
  asksSuccessor:
    'Key {key} lies beyond {who}’s successor, {to}, so {to} is not responsible for the key and just forwards the lookup.',
  asksNearest:
    'Key {key} lies beyond {who}’s successor, {successor}, so {who} forwards the lookup to {to}, the closest preceding node it knows of.',
  answersItself:
    'Key {key} lies between {who}’s predecessor and {who}, so {who} is responsible for it and does not need to ask another node.',
  storesValue: '{who} is responsible for key {key}, and stores the value {value} there.',
  hasValue: '{who} is responsible for key {key}. It sends the value {value} straight to {to}, which asked for it.',
  hasNoValue: '{who} is asked for key {key}, but has no value for it. It reports this to {to}.',
  hasStored: '{holder} tells {who} that {value} is stored under key {key}. The lookup took {steps} {steps:hop|hops}.',
  learnsValue: '{holder} tells {who} that the value of key {key} is {value}. The lookup took {steps} {steps:hop|hops}.',
  learnsOfNoValue: '{holder} tells {who} that it has no value under key {key}.',
  setsFinger: '{who} now knows that {node} is the first node at or after key {key}.',
  wantsToJoin: '{who} is not in the ring. It asks {through} which node comes before its own position.',
  findsNobody: 'None of the nodes that {who} asked is in the ring.',
  letsIn:
    '{newcomer} lies between {who} and its successor {successor}. So {who} tells {newcomer} which nodes come next. {who} itself keeps {successor} as its successor for now.',
  joins:
    '{who} knows its successor {successor} and its predecessor {predecessor}. It introduces itself to {successor} as the new predecessor.',
  hearsOfCloser:
    '{from} says that its predecessor is {closer}. {closer} lies between {who} and {from}, so {who} asks {closer} next.',
  findsSuccessor: '{who}’s successor changes from {was} to {successor}.',
  takesPredecessor:
    '{predecessor} lies between {was} and {who}, so it replaces {was} as {who}’s predecessor and is responsible for the keys up to its own position.',
  getsPredecessor: '{who} did not know of a live predecessor, so it adopts {predecessor}.',
  getsKeys: '{who} takes over these keys from {from}: {keys}.',
  dropsKeys:
    '{from} hands over {keys}, but {who} keeps its own {kept}: values have no versions, so it cannot tell which is newer. The put of {keys} is lost, even if it was confirmed.',
  losesNode: '{gone} has not replied in time, so {who} removes {gone} from its lists. Its successor is {successor}.',
  namesPredecessor: '{who} tells {to} that its predecessor is {predecessor}.',
  keepsSuccessor: 'No node has joined between {who} and {successor}, so {successor} is still {who}’s successor.',
  doubtsPredecessor:
    '{from} claims to be {who}’s predecessor. But {who}’s current predecessor is {predecessor}, so it checks whether {predecessor} is still running.',
  checksSuccessor:
    '{who} asks its successor, {successor}, which node comes before {successor}. Every node does this periodically.',
} as const;

export const chordFields = {
  successors: 'successors',
  predecessor: 'predecessor',
  fingers: 'fingers',
  keys: 'keys',
  key: 'key',
  way: 'path so far',
} as const;

export const chordActs = { stabilise: 'Ask the successor for its predecessor' } as const;
