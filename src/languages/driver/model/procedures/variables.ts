import type { InstructionArguments } from '#analysis/questions/instructions.ts';
import { assert, at } from '#base/assert.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import { followersOf } from '#raft/server.ts';
import { parseQuery, type Query } from '#scenario/conditions/compile.ts';
import { findQueryField } from '#scenario/conditions/fields.ts';
import { renameServer } from '#scenario/conditions/server-names.ts';
import type { QueryScalar } from '#scenario/conditions/values.ts';
import type { ScriptDriver } from '../driver.ts';
import { Refusal, type Remark } from '../remarks.ts';
import { explainRole } from './checks.ts';

/** The lines that read the state through the condition language. */

/** A crashed server has no value for the other variables. */
const KNOWN_WHILE_DOWN = ['name', 'up', 'votedFor', 'lastLogIndex', 'lastLogTerm'];

function evaluate({ run }: ScriptDriver, query: Query): QueryScalar {
  return query.read({ step: run.step, nowUs: run.nowUs, hosts: run.hosts, event: null, broken: [] });
}

export function checkCondition(driver: ScriptDriver, { condition, operands }: InstructionArguments['expect']): void {
  if (evaluate(driver, condition) === true) return;

  const actual = operands.map(
    (operand): Remark => ({ key: 'variable', expression: operand.source, actual: evaluate(driver, operand) }),
  );
  throw new Refusal({ key: 'isFalse' }, ...actual);
}

export function answerVariable(driver: ScriptDriver, question: InstructionArguments['showVariable']): void {
  const { server, variable } = question;
  const { remarks } = driver;

  if (driver.serverAt(server) === null) {
    remarks.push({ key: 'isDown', server });
    if (!KNOWN_WHILE_DOWN.includes(variable)) return;
  }

  if (variable === 'commitIndex')
    remarks.push({ key: 'commitIndexIs', server, value: driver.state(server).commitIndex });
  else if (findQueryField('server', variable)?.kind === 'byServer') remarks.push(...readForFollowers(driver, question));
  else remarks.push(readVariable(driver, question, null));
}

function readForFollowers(driver: ScriptDriver, question: InstructionArguments['showVariable']): Remark[] {
  const { server, variable, others } = question;
  const state = driver.state(server);
  if (state.role !== 'leader') return [explainRole(driver, server), { key: 'onlyOnLeader', server, value: variable }];

  const followers = followersOf(state);
  const asked = others.length > 0 ? others : followers;
  const noOwnValue: Remark = { key: 'onlyForFollowers', server, value: variable };
  if (asked.length === 0) return [noOwnValue];

  return asked.map((other) => {
    if (followers.includes(other)) return readVariable(driver, question, other);
    return other === server ? noOwnValue : { key: 'notFollower', server, others: [other] };
  });
}

function readVariable(
  driver: ScriptDriver,
  { server, variable }: InstructionArguments['showVariable'],
  follower: number | null,
): Remark {
  const format = (name: (id: number) => string): string =>
    `${name(server)}.${variable}${follower === null ? '' : `[${name(follower)}]`}`;

  // A script's own names, such as node-1, need not be valid in a condition.
  const parsed = parseQuery(format(formatAddress));
  assert('query' in parsed, 'a variable is a field of a server');
  const actual = renameServer(driver.names, evaluate(driver, parsed.query));
  return { key: 'variable', expression: format((id) => at(driver.names, id - 1)), actual };
}
