import { getFactFields } from '#engine/cluster/fact-fields.ts';
import { formatAddress } from '#engine/cluster/names.ts';
import type { Fact } from '#engine/cluster/types.ts';
import { parseCondition } from '#scenario/conditions/compile.ts';
import { type QueryServers, renameServer } from '#scenario/conditions/server-names.ts';
import type { Timeline } from '#timeline/timeline.ts';
import { showStoryAbout } from '../layout/panes.ts';
import { openShare } from '../sharing/open-share.ts';
import { createBreakpoint } from '../store/breakpoints/breakpoints.ts';
import { createConditionTrigger } from '../store/breakpoints/condition-trigger.ts';
import { getQueryServers } from '../store/breakpoints/query-servers.ts';
import { type CommandContext, type UiCommand, withOptions } from '../store/command.ts';
import { getCurrentRun } from '../store/current-run.ts';
import { currentTimeline, isPresentationMode } from '../store/selectors.ts';
import { listEditCommands } from './edit-commands.ts';

/** Returns the commands for an event. Those that change it make a what-if that keeps the later actions. */
export function listEventCommands(step: number, i: number, context: CommandContext): readonly UiCommand[] {
  const { store, item, why } = context;
  const go = (): void => {
    store.seekStep(step);
    store.select({ kind: 'event', step, i });
  };

  const timeline = currentTimeline(store);
  const servers = getQueryServers(timeline, context.name);
  const parsed = parseCondition(buildSimilarEventCondition(step, i, timeline, servers) ?? '', servers);

  const addBreakpoint = (): void => {
    if ('query' in parsed)
      store.setBreakpoints([...store.breakpoints, createBreakpoint(createConditionTrigger(parsed.query))]);
  };
  const share = (): void => {
    go();
    openShare();
  };

  const commands: UiCommand[] = [];
  const canEdit = step >= 1 && step <= timeline.steps && getCurrentRun(context.store).base !== 'recording';
  if (canEdit) commands.push(...withOptions({ palette: 'hidden' }, listEditCommands(step, context)));
  if (store.cursor.step !== step) commands.push(item('goThere', go));
  if (!isPresentationMode(store)) commands.push(item('ledTo', () => showStoryAbout(step)));
  commands.push(
    item('stopAtSuch', addBreakpoint, { reasonIfNot: 'query' in parsed ? null : why.arrived }),
    item('copyLink', share),
  );
  return commands;
}

/** Builds a breakpoint condition that matches events with the same type, server, message type and outcome. */
function buildSimilarEventCondition(step: number, i: number, timeline: Timeline, servers: QueryServers): string | null {
  const event = timeline.eventsOf(step)[i];
  if (event === undefined) return null;
  const { fact, server } = event;
  const at = server === null ? '' : ` && event.server == ${renameServer(servers, formatAddress(server))}`;
  const message = 'envelope' in fact ? ` && event.message == "${fact.envelope.message.type}"` : '';
  return `event.type == "${fact.type}"${at}${message}${buildOutcomeCondition(fact)}`;
}

function buildOutcomeCondition(fact: Fact): string {
  if (fact.type === 'RoleChanged') return ` && event.to == "${fact.to}"`;
  if (fact.type === 'CommitDecided') return ` && event.to ${fact.to === fact.from ? '==' : '!='} event.from`;

  // Whether the user caused an event is no part of its outcome.
  const fields = getFactFields(fact.type);
  const flags = Object.entries(fact).filter(([name]) => fields?.[name] === 'flag' && name !== 'byHand');
  return flags.map(([name, value]) => ` && event.${name} ${value === true ? '==' : '!='} true`).join('');
}
