import '#page/controls/inspector/inspector.css';
import { type KeyboardEvent, useEffect, useMemo, useRef } from 'react';
import { clamp } from '#base/clamp.ts';
import { formatMs } from '#base/time.ts';
import { ELECTION_TIMER, TIMER_NAMES, type World } from '#engine/cluster/types.ts';
import { isSameMessage, listStepChoices } from '#engine/simulation/choice.ts';
import { type Address, isClient, type StepChoice } from '#engine/simulation/types.ts';
import { messagesInFlight } from '#engine/simulation/world.ts';
import { Button } from '#page/controls/button.tsx';
import { useDisplayedStep } from '#page/hooks/displayed-step.ts';
import { hoverHighlightProps } from '#page/input/pointing.ts';
import { focusInSight } from '#page/input/scrolling.ts';
import { stopManualScheduling } from '#page/layout/panes.ts';
import { useAppState } from '#page/store/hooks.ts';
import { isSameSelection } from '#page/store/selectors.ts';
import { appStore } from '#page/store/store.ts';
import { useFeatureTexts, useHostNamer } from '#page/store/texts.ts';
import { openDialog } from '#page/store/view/open-dialog.ts';
import type { Selection } from '#page/store/view/view-types.ts';
import { getMessageAppearance, getMessageName, withoutLabel } from '#picture/messages/message-appearance.ts';
import { drawMessageGlyph } from '#picture/messages/message-glyph.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { previewActionEvents } from '#timeline/editing/edit.ts';
import { type DebuggerTexts, getDebuggerTexts } from '../texts/index.ts';
import { describeStepPreview } from './describe-choices.ts';
import { chooseNextEvent, undoLastChoice } from './scheduling.ts';

/**
 * Whether a choice completes a disk write that hangs. The engine lists such a write, because links store a choice as
 * its position in that list.
 */
function isHangingWrite({ hosts }: World, choice: StepChoice): boolean {
  if (choice.do !== 'takeWrite') return false;
  return hosts[choice.server - 1]?.writes.find(({ ordinal }) => ordinal === choice.write)?.dueAtUs === Infinity;
}

/** Lists all possible next events, grouped by host, each with a preview of its effect. */
export default function ChoicesPanel() {
  const texts = useFeatureTexts(getDebuggerTexts);
  const labels = texts.choices;
  const name = useHostNamer();
  const { timeline, step } = useDisplayedStep();
  const heading = useRef<HTMLHeadingElement>(null);
  const panel = useRef<HTMLElement>(null);
  const world = timeline.worldAt(step);
  const possible = useMemo(() => listStepChoices(world).filter((choice) => !isHangingWrite(world, choice)), [world]);
  const refocus = useRefocusRow(panel, heading);

  const take = (index: number): void => {
    const choice = possible[index];
    if (choice === undefined) return;
    refocus(index);
    chooseNextEvent(choice);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const handled = handleKey(event.key, take, panel.current, () => {
      refocus(getFocusedRowIndex(panel.current));
      undoLastChoice();
    });
    if (handled) event.preventDefault();
  };

  const hosts = world.hosts.map(({ address }) => address);
  return (
    <section ref={panel} className="choices" aria-label={labels.region} onKeyDown={onKeyDown}>
      <div className="text-buttons">
        <h2 ref={heading} tabIndex={-1}>
          {labels.title}
        </h2>
        <Button onClick={() => stopManualScheduling()}>{labels.leave}</Button>
        <Button disabled={step === 0} onClick={undoLastChoice}>
          {labels.takeBack}
        </Button>
      </div>
      {possible.length === 0 && <p>{labels.nothing}</p>}
      {hosts.map((address) => {
        const here = possible.filter((choice) => getChoiceHost(choice) === address);
        if (here.length === 0 && !isClient(address)) return null;
        return (
          <section key={address} aria-label={name(address)}>
            <h3>{name(address)}</h3>
            <ol className="row-buttons">
              {here.map((choice) => {
                const index = possible.indexOf(choice);
                return (
                  <ChoiceItem
                    key={JSON.stringify(choice)}
                    choice={choice}
                    index={index}
                    world={world}
                    preview={describeStepPreview(previewActionEvents(timeline, step, choice), name, texts)}
                    onTake={() => take(index)}
                  />
                );
              })}
              {isClient(address) && <SendCommandItem client={address} />}
            </ol>
          </section>
        );
      })}
      <p className="insp-note">{labels.about(formatMs(world.nowUs))}</p>
      <p className="insp-note choices-keys">{labels.keys}</p>
    </section>
  );
}

function getChoiceHost(choice: StepChoice): Address {
  return choice.do === 'takeMessage' ? choice.message.to : choice.server;
}

/** Button that opens the command dialog. New client commands are not pending events, so they are not listed. */
function SendCommandItem({ client }: { readonly client: Address }) {
  const { choices: labels } = useFeatureTexts(getDebuggerTexts);
  return (
    <li>
      <Button className="choice choice-ask" onClick={() => openDialog({ kind: 'command', client, server: null })}>
        {labels.command}
      </Button>
    </li>
  );
}

function getRows(panel: HTMLElement | null): HTMLElement[] {
  return [...(panel?.querySelectorAll<HTMLElement>('.choice') ?? [])];
}

function getFocusedRowIndex(panel: HTMLElement | null): number {
  return getRows(panel).indexOf(document.activeElement as HTMLElement);
}

/** Digits choose, arrow keys move the focus, Backspace undoes and Esc exits. Returns whether the key was handled. */
function handleKey(key: string, take: (index: number) => void, panel: HTMLElement | null, back: () => void): boolean {
  if (/^[1-9]$/.test(key)) take(Number(key) - 1);
  else if (key === 'Backspace') back();
  else if (key === 'Escape') stopManualScheduling();
  else if (key === 'ArrowDown' || key === 'ArrowUp') {
    const rows = getRows(panel);
    const next = getFocusedRowIndex(panel) + (key === 'ArrowDown' ? 1 : -1);
    focusInSight(rows[clamp(next, 0, rows.length - 1)]);
  } else return false;
  return true;
}

/**
 * Focuses the heading on mount. Returns a function that focuses the row at an index after the next render, because the
 * chosen row disappears from the list.
 */
function useRefocusRow(
  panel: { readonly current: HTMLElement | null },
  heading: { readonly current: HTMLElement | null },
): (index: number) => void {
  const wanted = useRef<number | null>(null);
  useEffect(() => {
    focusInSight(heading.current);
  }, [heading]);
  useEffect(() => {
    if (wanted.current === null) return;
    const rows = getRows(panel.current);
    const row = rows[Math.min(wanted.current, rows.length - 1)] ?? heading.current;
    wanted.current = null;
    focusInSight(row);
  });
  return (index) => {
    wanted.current = Math.max(0, index);
  };
}

interface Props {
  readonly choice: StepChoice;
  /** Zero-based index among all choices. The first nine have a digit shortcut. */
  readonly index: number;
  readonly world: World;
  /** Describes the effect that this choice would have. */
  readonly preview: string;
  readonly onTake: () => void;
}

/** One possible next event. Hovering over it or focusing it highlights its message or host in all views. */
function ChoiceItem({ choice, index, world, preview, onTake }: Props) {
  const texts = useFeatureTexts(getDebuggerTexts);
  const labels = texts.choices;
  const name = useHostNamer();
  const target = toSelection(choice);
  const isHighlighted = useAppState(({ selection }) => isSameSelection(selection, target));

  const envelope =
    choice.do === 'takeMessage'
      ? messagesInFlight(world).find((other) => isSameMessage(other, choice.message))
      : undefined;
  const what =
    envelope === undefined
      ? describeLocalEvent(choice, labels)
      : texts.workbench.message(getMessageName(envelope.message, texts), name(envelope.from));

  return (
    <li>
      <Button
        className={isHighlighted ? 'choice choice-lit' : 'choice'}
        onClick={onTake}
        onFocus={() => appStore.getState().setHover(target)}
        onBlur={() => appStore.getState().setHover(null)}
        {...hoverHighlightProps(target)}
      >
        <svg className="choice-mark" width="28" height="28" viewBox="-13 -15 30 30" aria-hidden="true">
          {envelope === undefined ? (
            <LocalEventIcon choice={choice} />
          ) : (
            <SvgMarks marks={drawMessageGlyph(withoutLabel(getMessageAppearance(envelope.message)))} />
          )}
        </svg>
        <span className="choice-what">{what}</span>{' '}
        <span className="insp-note">{describeDueTime(choice, world, labels)}</span>{' '}
        <span className="choice-would insp-note">{preview}</span>
        {index < 9 && <kbd>{index + 1}</kbd>}
      </Button>
    </li>
  );
}

function toSelection(choice: StepChoice): Selection {
  if (choice.do === 'takeMessage') return { kind: 'message', ref: choice.message };
  return { kind: isClient(choice.server) ? 'client' : 'server', id: choice.server };
}

/** Returns the label of a local event (a timer or a disk write), as opposed to a message delivery. */
function describeLocalEvent(choice: StepChoice, labels: DebuggerTexts['choices']): string {
  if (choice.do !== 'takeTimer') return labels.write;
  if (isClient(choice.server)) return labels.timeout;
  return choice.timer === ELECTION_TIMER ? labels.election : labels.heartbeat;
}

function describeDueTime(choice: StepChoice, world: World, labels: DebuggerTexts['choices']): string {
  const dueUs = getDueTime(choice, world);
  if (typeof dueUs === 'string') return labels[dueUs];
  return dueUs < world.nowUs ? labels.overdue : labels.due(formatMs(dueUs));
}

function getDueTime(choice: StepChoice, world: World): number | 'held' | 'frozen' {
  switch (choice.do) {
    case 'takeMessage': {
      const item = world.queue.find((other) => other.kind === 'envelope' && isSameMessage(other, choice.message));
      return item?.dueAtUs ?? 'held';
    }
    case 'takeWrite': {
      const host = world.hosts.find(({ address }) => address === choice.server);
      return host?.writes.find(({ ordinal }) => ordinal === choice.write)?.dueAtUs ?? world.nowUs;
    }
    case 'takeTimer': {
      const index = world.hosts.findIndex(({ address }) => address === choice.server);
      const dueUs = world.timerDueUs[index * TIMER_NAMES.length + choice.timer] ?? Infinity;
      return dueUs === Infinity ? 'frozen' : dueUs;
    }
  }
}

/** Shows a clock icon for a timer and a disk icon for a write. */
function LocalEventIcon({ choice }: { readonly choice: StepChoice }) {
  const d =
    choice.do === 'takeTimer'
      ? 'M0 -8a8 8 0 1 1 0 16a8 8 0 1 1 0 -16M0 -4.500V0l3 2.500'
      : 'M-7 -5c0-1.800 3-3 7-3s7 1.200 7 3s-3 3-7 3s-7-1.200-7-3v10c0 1.800 3 3 7 3s7-1.200 7-3v-10';
  return <path className="choice-own" d={d} />;
}
