const PASSES_ON = '{who} passes the question on to {to}';

/** Event texts for Chord. A key is a position on the identifier ring. */
export const chordTitles = {
  hashes: 'SHA-1 gives {name} the key {key}',
  asksHolder: PASSES_ON,
  asksSuccessor: PASSES_ON,
  asksNearest: PASSES_ON,
  answersItself: '{who} is responsible for key {key} itself',
  storesValue: '{who} stores {value} under key {key}',
  hasValue: '{who} has key {key}',
  hasNoValue: '{who} has nothing under key {key}',
  hasStored: '{value} is stored under key {key}',
  learnsValue: '{who} has the value of key {key}',
  learnsOfNoValue: '{who} finds nothing under key {key}',
  setsFinger: '{who} corrects a finger',
  wantsToJoin: '{who} asks {through} to let it join',
  findsNobody: '{who} finds no node of the ring',
  letsIn: '{who} knows the place of {newcomer}',
  joins: '{who} joins the ring',
  hearsOfCloser: '{who} hears of {closer}',
  findsSuccessor: '{who} has a new successor: {successor}',
  takesPredecessor: '{who} has a new predecessor: {predecessor}',
  getsPredecessor: '{who} has a new predecessor: {predecessor}',
  getsKeys: '{who} gets keys from {from}',
  losesNode: '{who} gives up {gone}',
  namesPredecessor: '{who} names its predecessor to {to}',
  keepsSuccessor: '{who} keeps {successor} as its successor',
  doubtsPredecessor: '{who} asks whether {predecessor} is still running',
  checksSuccessor: '{who} checks its successor',
} as const;

export const chordSentences = {
  hashes: '{who} computes the SHA-1 of {name}. On this ring, that is key {key}.',
  asksHolder:
    'Key {key} lies after {who} and up to {to}, the successor of {who}. So {to} is responsible for the key, and {who} passes the question on to {to}.',
  asksSuccessor:
    'Key {key} lies beyond {to}, the successor of {who}. So {to} is not responsible for it, and only passes the question on.',
  asksNearest:
    'Key {key} lies beyond {successor}, the successor of {who}. Of all nodes that {who} knows before key {key}, {to} is the nearest to the key. So {who} passes the question on to {to}.',
  answersItself: 'Key {key} lies between the predecessor of {who} and {who}. So {who} is responsible, and asks nobody.',
  storesValue: '{who} is responsible for key {key}, and stores the value {value} there.',
  hasValue: '{who} is responsible for key {key}. It sends the value {value} straight to {to}, which has asked.',
  hasNoValue: '{who} is asked for key {key}, but has no value there. It says so to {to}.',
  hasStored:
    '{holder} tells {who} that {value} is stored under key {key}. The question took {steps} {steps:step|steps}.',
  learnsValue:
    '{holder} tells {who} that the value of key {key} is {value}. The question took {steps} {steps:step|steps}.',
  learnsOfNoValue: '{holder} tells {who} that it has no value under key {key}.',
  setsFinger: '{who} now knows that {node} is the first node at key {key} or after it.',
  wantsToJoin: '{who} is not in the ring. It asks {through} which node comes before its own place.',
  findsNobody: 'No node that {who} has asked is in the ring.',
  letsIn:
    '{newcomer} lies between {who} and its successor {successor}. So {who} tells {newcomer} which nodes come next. {who} itself keeps {successor} as its successor for now.',
  joins:
    '{who} knows its successor {successor} and its predecessor {predecessor}. It tells {successor} that it comes right before it.',
  hearsOfCloser:
    '{from} says that {closer} comes right before it. {closer} lies between {who} and {from}, so {who} asks {closer} next.',
  findsSuccessor: '{who} had {was} as its successor. Now it is {successor}.',
  takesPredecessor:
    '{predecessor} lies between {was}, the predecessor until now, and {who}. So {predecessor} becomes the predecessor of {who}, and is responsible for the keys up to its own place.',
  getsPredecessor: '{who} knew no predecessor that is running. {predecessor} takes this place.',
  getsKeys: '{who} is responsible for these keys now: {keys}. {from} had them until now.',
  losesNode: '{gone} has not answered in time, so {who} takes {gone} out of its lists. Its successor is {successor}.',
  namesPredecessor: '{who} tells {to} that {predecessor} comes right before it.',
  keepsSuccessor: 'Nobody has come between {who} and {successor}, so {successor} is still the successor of {who}.',
  doubtsPredecessor:
    '{from} says that it comes right before {who}. But {who} knows {predecessor} as its predecessor, so it asks whether {predecessor} is still running.',
  checksSuccessor:
    '{who} asks its successor {successor} which node comes right before it. Every node does so regularly.',
} as const;

export const chordFields = {
  successors: 'successors',
  predecessor: 'predecessor',
  fingers: 'fingers',
  keys: 'keys',
  key: 'key',
  way: 'way so far',
} as const;

export const chordActs = { stabilise: 'Ask the successor who comes before it' } as const;
