import { formatAddress } from '#engine/cluster/names.ts';
import type { DrawnMark } from '#picture/marks/drawn-marks.ts';
import { parseCondition, parseQuery } from '#scenario/conditions/compile.ts';
import { listServerNames } from '#scenario/conditions/server-names.ts';
import { formatServerField } from '#timeline/history/value-history.ts';
import { openQueryList } from '../layout/panes.ts';
import { getLayout } from '../layout/use-layout.ts';
import { createBreakpoint } from '../store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '../store/breakpoints/condition-trigger.ts';
import { setWatches } from '../store/breakpoints/debug-queries.ts';
import { getQueryServers } from '../store/breakpoints/query-servers.ts';
import { type CommandContext, createCommand, type UiCommand, withOptions } from '../store/command.ts';
import { currentTimeline } from '../store/selectors.ts';
import { findHistorySubject } from './mark-subject.ts';

/** Returns the commands of a value's card: a breakpoint on its changes, and a watch. */
export function listValueCommands(mark: DrawnMark, { store, texts, name }: CommandContext): UiCommand[] {
  const subject = findHistorySubject(mark, store);
  if (subject === null || !('field' in subject)) return [];

  const servers = getQueryServers(currentTimeline(store), name);
  const source = formatServerField(
    subject,
    (address) => listServerNames(servers)[address - 1] ?? formatAddress(address),
  );
  const value = parseQuery(source, servers);
  const change = parseCondition(`changed(${source})`, servers);
  if ('problem' in value || 'problem' in change) return [];

  const labels = texts.markCard;
  const others = store.breakpoints.filter(({ trigger }) => trigger.condition !== change.query.source);
  const isSet = store.breakpoints.some((breakpoint) => breakpoint.isOn && !others.includes(breakpoint));
  const toggleBreakpoint = (): void => {
    store.setBreakpoints(isSet ? others : [...others, createBreakpoint(createConditionTrigger(change.query))]);
    store.setNotice(isSet ? null : { kind: 'info', text: labels.willPause(source) });
  };
  const watch = (): void => {
    setWatches([...store.watches, value.query]);

    // The debugger's column shows the value in its strip.
    const { isDebugging, column } = getLayout(store);
    if (!isDebugging || column !== 'debugger') openQueryList('watches');
  };

  const commands = [
    createCommand('pauseOnChange', isSet ? labels.stopPausing : labels.pauseOnChange, toggleBreakpoint),
  ];
  if (getLayout(store).shell === 'app') commands.push(createCommand('watch', labels.watch, watch));
  return withOptions({ contextMenu: 'compact' }, commands);
}
