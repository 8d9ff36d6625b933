import type { ClusterAction } from '#engine/cluster/types.ts';

interface ActionNames {
  /** A word or two for a pin or a tag. The name of the server follows it if the action has one. */
  readonly label: string;
  /** The action without its target, such as `wipe the disk`. */
  readonly name: string;
  /** The action with its target, in the imperative, such as `wipe the disk of S1`. */
  readonly sentence?: string;
  /** The action as a suggested way to end an outage. */
  readonly repair?: string;
  /** Sentences and repairs for special cases. */
  readonly [variant: string]: string;
}

/** The names of every user action. */
export const actions = {
  crash: { label: 'crash', name: 'crash', sentence: 'crash {server}', repair: 'Shut down {server}' },
  restart: { label: 'restart', name: 'restart', sentence: 'restart {server}', repair: 'Restart {server}' },
  pause: { label: 'freeze', name: 'freeze', sentence: 'freeze {server}' },
  resume: { label: 'unfreeze', name: 'resume', sentence: 'unfreeze {server}', repair: 'Unfreeze {server}' },
  wipe: { label: 'wipe', name: 'wipe the disk', sentence: 'wipe {server}’s disk' },
  join: { label: 'start', name: 'start', sentence: 'start {server}' },
  cut: { label: 'cut', name: 'cut the connection', sentence: 'cut {from} → {to}' },
  heal: {
    label: 'restore',
    name: 'restore the connection',
    sentence: 'restore {from} → {to}',
    repair: 'Restore {from} → {to}',
    repairBoth: 'Restore the connection between {from} and {to}',
  },
  partition: { label: 'partition', name: 'split the network', sentence: 'split the network: {sides}' },
  healAll: { label: 'heal', name: 'heal the network', sentence: 'heal the network' },
  setLink: { label: 'network', name: 'change the connection', sentence: 'change the connection {from} → {to}' },
  drop: { label: 'drop', name: 'drop', sentence: 'drop {message}' },
  hold: { label: 'hold', name: 'hold', sentence: 'hold {message}' },
  release: { label: 'release', name: 'release', sentence: 'release {message}' },
  deliver: { label: 'deliver', name: 'deliver', sentence: 'deliver {message}' },
  decide: {
    label: 'decide',
    name: 'decide',
    sayYes: 'make {server} say yes to {message}',
    sayNo: 'make {server} say no to {message}',
  },
  duplicate: { label: 'duplicate', name: 'duplicate', sentence: 'duplicate {message}' },
  delay: { label: 'delay', name: 'delay', sentence: 'delay {message} by {byUs}' },
  shorten: { label: 'shorten', name: 'shorten', sentence: 'shorten {message} to {keep} {keep:entry|entries}' },
  fireTimer: { label: 'timeout', name: 'fire the timer', sentence: 'fire {server}’s {timer}' },
  freezeTimer: { label: 'stop timer', name: 'freeze the timer', sentence: 'freeze {server}’s {timer}' },
  unfreezeTimer: {
    label: 'start timer',
    name: 'unfreeze the timer',
    sentence: 'unfreeze {server}’s {timer}',
    repair: 'Unfreeze {server}’s {timer}',
  },
  takeMessage: { label: 'deliver', name: 'deliver this message next', sentence: 'next: {message}' },
  takeTimer: { label: 'timeout', name: 'fire this timer next', sentence: 'next: {server}’s {timer}' },
  takeWrite: { label: 'write', name: 'finish this write next', sentence: 'next: {server}’s write {write}' },
  setClock: {
    label: 'clock',
    name: 'set the clock',
    sentence: '{server}’s clock {rate}',
    clockForward: 'set {server}’s clock forward by {duration}',
    clockBack: 'set {server}’s clock back by {duration}',
  },
  setDisk: {
    label: 'disk',
    name: 'change the disk',
    sentence: 'make {server}’s disk take {duration} per write',
    diskHangs: 'make {server}’s disk hang',
    diskWorks: 'repair {server}’s disk',
    repair: 'Repair {server}’s disk',
  },
  setSwitches: {
    label: 'settings',
    name: 'change the settings',
    sentence: 'configure {server}: {switches}',
    repair: 'Enable {name} on {server}',
  },
  tell: {
    label: 'tell',
    name: 'give an instruction',
    edit: 'set {server}’s {edit} by hand',
    order: 'tell {server} to {order}',
    command: 'have {server} send {operation}',
    commandTo: 'have {server} send {operation} to {to}',
    repairByCommand: 'Have a client send a command',
    repairByRemoval: 'Remove {server} from the cluster',
  },
} as const satisfies Record<ClusterAction['do'], ActionNames>;

/** What an action is aimed at, unless that is a named server. */
export const actionTargets = {
  leader: 'the leader',
  exceptLeader: '{servers} (except the leader)',
  message: 'message {ordinal} from {from} to {to}',
  duplicateMessage: 'duplicate {copy} of message {ordinal} from {from} to {to}',
} as const;

/** Names for the several actions of one command. */
export const actionGroups = {
  crashAndRestartAll: 'crash and restart all servers',
  bothWays: { cut: 'cut {from} ↔ {to}', heal: 'restore {from} ↔ {to}', setLink: 'change the connection {from} ↔ {to}' },
} as const;

/** The names of what-ifs that start with one of the common actions, or with none. */
export const whatIfNames = {
  crash: 'if {servers} {count:crashes|crash}',
  restart: 'if {servers} {count:restarts|restart}',
  pause: 'if {servers} {count:freezes|freeze}',
  resume: 'if {servers} {count:unfreezes|unfreeze}',
  wipe: 'if {servers} {count:is|are} wiped',
  cutOff: 'if {servers} {count:is|are} cut off',
  partition: 'if the network splits',
  cut: 'if {from} cannot reach {to}',
  heal: 'if {from} can reach {to} again',
  healAll: 'if the network heals',
  drop: 'if a message from {from} to {to} is lost',
  hold: 'if a message from {from} to {to} is held',
  delay: 'if a message from {from} to {to} is late',
  fireTimer: 'if {server}’s timer runs out',
  command: 'if {client} sends {operation}',
  elect: 'if {server} leads',
  replicate: 'if {server} copies its log',
  playsOn: 'if the run goes on',
} as const;
