import type { ClusterAction } from '#engine/cluster/types.ts';
import { isClient } from '#engine/simulation/types.ts';
import { ppmToPercent } from '#scenario/json/units.ts';
import { describeUserAction } from '#texts/describe/actions.ts';
import { formatHostList, formatListWithAnd } from '#texts/describe/events/event-context.ts';
import { describeStallCause } from '#texts/describe/leadership.ts';
import { describeClockRate, formatSwitches, getTimerLabel } from '#texts/describe/phrases.ts';
import { formatDurationMs, formatDurationRange, toTemplateValues } from '#texts/describe/template-values.ts';
import { fillTemplate, fillTemplateUnchecked } from '#texts/template.ts';
import type { OutageCause } from '../model/causes.ts';
import type { ServerPair } from '../model/run-observation.ts';
import type { WhyNotTextContext } from '../texts/index.ts';

export function describeCause(cause: OutageCause, context: WhyNotTextContext): string {
  const { name, texts } = context;
  const { causes } = texts.outages;
  const values = { ...toTemplateValues(cause, name), ...formatAffected(cause, context) };
  const fill = (template: string, more = {}): string => fillTemplateUnchecked(template, { ...values, ...more });

  switch (cause.key) {
    case 'tooFewRun':
    case 'split':
    case 'outdated':
    case 'heldBack':
    case 'leaderHangs':
    case 'timersStopped':
      return describeStallCause(cause, context);
    case 'removed':
      return cause.sinceUs === null
        ? fill(causes.removed)
        : fill(causes.removedAt, { time: formatDurationMs(cause.sinceUs) });
    case 'deaf':
      return fill(causes.deaf, { leaders: formatHostList(cause.leaders, context) });
    case 'flapping':
      return cause.everyUs === null
        ? fill(causes.flapping)
        : fill(causes.flappingEvery, { every: formatDurationMs(cause.everyUs) });
    case 'endlessTransfer':
      return fill(causes.endlessTransfer, { reason: fill(causes.transferTarget[cause.target]) });
    case 'overload':
      return fill(causes.overload, { times: Math.round((10 * cause.workUs) / cause.everyUs) / 10 });
    case 'loss': {
      const percent = formatPercent(cause.lossPpm);
      const share = cause.isEven ? percent : fillTemplate(causes.upTo, { share: percent });
      return fill(cause.pairs === null ? causes.loss : causes.lossOn, { share });
    }
    case 'unsteady':
      return fill(causes[getLatencyKey(cause)]);
    case 'broken': {
      const labels = quoteAll(
        cause.rules.map((rule) => texts.brokenRules[rule]),
        context,
      );
      return labels === '' ? causes.broken : fill(causes.brokenRules, { labels });
    }
    case 'customRules':
      return fill(causes.customRules, { names: formatListWithAnd(cause.rules, texts) });
    case 'fastClocks':
      return fill(causes.fastClocks, { rate: describeClockRate(cause.ratePpm, texts) });
    case 'evenTimeouts':
      return fill(cause.lowUs === cause.highUs ? causes.equalTimeouts : causes.evenTimeouts, {
        range: formatDurationRange(cause),
      });
    case 'stops':
      return describeFactor({ kind: 'recurring', action: cause.action }, context);
    case 'factor':
      return describeFactor(cause.factor, context);
    default:
      return fill(causes[cause.key]);
  }
}

/** The election timeout is mentioned only where a round trip between servers takes a good part of it. */
function getLatencyKey({ slowestUs, electionTimeoutUs, pairs }: Extract<OutageCause, { readonly key: 'unsteady' }>) {
  const isNearTimeout = 4 * slowestUs >= electionTimeoutUs;
  if (pairs === null) return isNearTimeout ? 'unsteady' : 'latency';
  return isNearTimeout && pairs.some(([, other]) => !isClient(other)) ? 'unsteadyOn' : 'latencyOn';
}

/** Describes a factor that no cause puts into words of its own. */
function describeFactor(factor: PlainFactor, context: WhyNotTextContext): string {
  const { name, texts } = context;
  const { factors, facts } = texts.outages;
  const { causes } = texts.leadership;
  const fill = (template: string, more = {}): string =>
    fillTemplateUnchecked(template, { ...toTemplateValues(factor, name), ...more });

  switch (factor.kind) {
    case 'crashed':
      return fill(factor.wasStarted ? causes.crashed : causes.neverStarted, { names: name(factor.server), count: 1 });
    case 'frozen':
      return fill(causes.frozen, { names: name(factor.server), count: 1 });
    case 'disk':
      return fill(facts.hanging, { names: formatHostList(factor.servers, context), count: factor.servers.length });
    case 'timerFrozen':
      return fill(factors.timerFrozen, { timer: getTimerLabel(factor.timer, { ...context, self: factor.server }) });
    case 'clock':
      return fill(factors.clock, { rate: describeClockRate(factor.ratePpm, texts) });
    case 'duplicates':
      return fill(factors.duplicates, {
        share: formatPercent(factor.worst),
        connections: formatConnections(factor.pairs, context),
      });
    case 'forced':
      return fill(factors.forced, { rules: quoteAll(factor.rules.map(texts.ruleTitle), context) });
    case 'serverSwitch':
      return fill(factors.serverSwitch, { switches: formatSwitches({ [factor.name]: factor.value }, texts) });
    case 'recurring':
      return fill(factors.recurring, { action: describeUserAction(factor.action, name, texts) });
    default:
      return fill(factors[factor.kind]);
  }
}

type PlainFactor = Extract<OutageCause, { readonly key: 'factor' }>['factor'];

const formatPercent = (ppm: number): string => `${ppmToPercent(ppm)}%`;

export function quoteAll(labels: readonly string[], { texts }: WhyNotTextContext): string {
  return formatListWithAnd(
    labels.map((label) => `“${label}”`),
    texts,
  );
}

export function quoteActions(actions: readonly ClusterAction[], context: WhyNotTextContext): string {
  return quoteAll(
    actions.map((action) => describeUserAction(action, context.name, context.texts)),
    context,
  );
}

/** Above this many links, only their number is given. */
const MAX_NAMED_LINKS = 12;

export function formatConnections(pairs: readonly ServerPair[], { name, texts }: WhyNotTextContext): string {
  const { causes } = texts.outages;
  if (pairs.length > MAX_NAMED_LINKS) return fillTemplate(causes.manyConnections, { count: pairs.length });
  const named = pairs.map(([a, b]) => ({ one: name(a), other: name(b) }));
  const [first] = named;
  if (first !== undefined && named.length === 1) return fillTemplate(causes.oneConnection, first);
  const all = named.map((pair) => fillTemplate(causes.pair, pair));
  return fillTemplate(causes.connections, { pairs: formatListWithAnd(all, texts) });
}

/** Returns the template values for the connections and the servers that a cause affects. */
function formatAffected(cause: OutageCause, context: WhyNotTextContext) {
  const values: { connections?: string; names?: string; count?: number } = {};
  if ('pairs' in cause && cause.pairs !== null) {
    values.connections = formatConnections(cause.pairs, context);
    values.count = cause.pairs.length;
  }
  if ('servers' in cause) {
    values.names = formatHostList(cause.servers, context);
    values.count = cause.servers.length;
  }
  return values;
}
