import { assert } from '#base/assert.ts';
import { HEARTBEAT_TIMER } from '#engine/cluster/types.ts';
import { asList } from '../language/conversions.ts';
import { type Environment, Interpreter, type Trace } from '../language/interpreter.ts';
import { checkItem, countItems } from '../language/operators.ts';
import type { Call } from '../language/syntax.ts';
import { createTable, type Detail, type Value } from '../language/values.ts';
import { type Arguments, PROVIDED_FUNCTIONS, PROVIDED_VALUES } from './builtins.ts';
import { readFromDisk } from './disk.ts';
import type { HandlerCall } from './messages.ts';
import { ServerTurn } from './server-turn.ts';
import { RAFT_VARIABLES, withGivenState } from './variables.ts';

const DISK_PREFIX = 'disk.';

/** Runs a listing on a server, both to decide a run and to show an event's path. Its methods may throw a `CodeError`. */
export class ServerEnvironment extends ServerTurn implements Environment {
  /** A program ignores an input for which it has no handler. */
  handle({ name, fields }: HandlerCall, trace?: Trace): void {
    const interpreter = new Interpreter(this.listing.functions, this, trace);
    const isStart = name === 'start';
    if (isStart) this.declareVariables(interpreter);

    const handler = this.listing.handlers.get(name);
    if (handler !== undefined) interpreter.run(handler, fields);

    const { spec, input } = this.task;
    if (isStart && input.step === 0 && spec.initial[this.raft.id - 1]) this.adoptGivenState();
  }

  private declareVariables(interpreter: Interpreter): void {
    this.variables = RAFT_VARIABLES;
    this.write('log', []);

    for (const { line, name, key, value } of this.listing.variables) {
      this.line = line;
      const first = interpreter.evaluate(value);
      if (key === null) {
        this.write(name, first);
        continue;
      }

      const isByPeer = key.kind === 'name' && key.name === 'peer' && first !== null;
      const keys = isByPeer ? asList(this.read('peers') ?? null, 'peers') : [];
      this.write(
        name,
        createTable(
          checkItem(first, 'table'),
          keys.map((peer) => [peer, first]),
        ),
      );
    }
    this.firstValues = new Map(this.variables);
  }

  /** The state that a scenario gives a server overrides what `start()` has set. */
  private adoptGivenState(): void {
    const { before, spec } = this.task;
    this.variables = withGivenState(this.variables, before);
    this.replacedFrom = Infinity;
    this.written = null;

    if (before.raft.role === 'leader') {
      this.drawnUs = [];
      this.timers = [{ type: 'StartTimer', timer: HEARTBEAT_TIMER, delayUs: spec.heartbeatUs }];
    }
    this.actOnMajority();
  }

  /**
   * Lets the program act on a majority that it has not counted itself, since no later message may make it look. A
   * candidate counts its last vote again, so that its own condition decides whether it has won.
   */
  actOnMajority(): void {
    const { functions } = this.listing;
    const { role } = this.raft;
    if (role === 'follower') return;

    const definition = functions.get(COUNTING_FUNCTIONS[role]);
    if (definition === undefined) return;

    const interpreter = new Interpreter(functions, this);
    if (role === 'leader') return interpreter.run(definition, []);

    const votes = asList(this.get('votes'), 'votes');
    const voter = votes.at(-1);
    if (voter === undefined) return;

    this.write('votes', votes.slice(0, -1));
    this.write(
      'answered',
      asList(this.get('answered'), 'answered').filter((other) => other !== voter),
    );
    interpreter.run(definition, [voter, true]);
  }

  read(name: string): Value | undefined {
    const provided = PROVIDED_VALUES.get(name);
    if (provided !== undefined) return provided(this);
    return name.startsWith(DISK_PREFIX) ? readFromDisk(this, name.slice(DISK_PREFIX.length)) : undefined;
  }

  call(call: Call, args: readonly Value[], details: Detail[] | undefined): Value {
    const provided = PROVIDED_FUNCTIONS.get(call.name);
    assert(provided !== undefined, 'calls are checked before a program runs');

    // `len` often stands in a loop's condition, and does not visit the items.
    if (call.name !== 'len') for (const argument of args) this.budget.spend(countItems(argument));

    this.details = details;
    const result = provided.run(this, args as Arguments, call) ?? null;
    this.budget.spend(countItems(result));
    return result;
  }
}

const COUNTING_FUNCTIONS = { leader: 'advanceCommitIndex', candidate: 'countVote', 'pre-candidate': 'countPreVote' };
