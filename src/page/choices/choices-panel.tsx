import { type KeyboardEvent, useEffect, useMemo, useRef } from 'react';
import { formatMs } from '../../base/time.ts';
import { ELECTION_TIMER, TIMER_NAMES, type World } from '../../engine/cluster/types.ts';
import { isSameMessage, listStepChoices } from '../../engine/simulation/choice.ts';
import { type Address, isClient, type StepChoice } from '../../engine/simulation/types.ts';
import { messagesInFlight } from '../../engine/simulation/world.ts';
import { getMessageAppearance } from '../../picture/figure/message-appearance.ts';
import { drawMessageGlyph } from '../../picture/figure/message-glyph.ts';
import { hoverHighlightProps } from '../../picture/gestures/pointing.ts';
import { SvgMarks } from '../../picture/marks/drawing.tsx';
import { previewActionEvents } from '../../run/timeline/edit.ts';
import type { Messages } from '../../texts/index.ts';
import { Button } from '../shared/button.tsx';
import { usePacedStep } from '../shared/paced.ts';
import { appStore, useApp } from '../state/hooks.ts';
import { openDialog } from '../state/open-dialog.ts';
import { sameSelection } from '../state/store.ts';
import { useNames, useText } from '../state/text.ts';
import type { Selection } from '../state/types.ts';
import { choose, stopScheduling, takeBack } from './scheduling.ts';

/** Everything that can be the next event, by whom it happens to, each with what it would do. */
export default function ChoicesPanel() {
  const text = useText();
  const words = text.choices;
  const name = useNames();
  const { timeline, step } = usePacedStep();
  const heading = useRef<HTMLHeadingElement>(null);
  const panel = useRef<HTMLElement>(null);
  const world = timeline.worldAt(step);
  const possible = useMemo(() => listStepChoices(world), [world]);
  const refocus = useFocusAgain(panel, heading);
  const take = (place: number): void => {
    const choice = possible[place];
    if (choice === undefined) return;
    refocus(place);
    choose(choice);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const handled = keyOf(event.key, take, panel.current, () => {
      refocus(placeOfFocus(panel.current));
      takeBack();
    });
    if (handled) event.preventDefault();
  };
  const hosts = world.hosts.map(({ address }) => address);
  return (
    <section ref={panel} className="choices" aria-label={words.region} onKeyDown={onKeyDown}>
      <div className="text-buttons">
        <h2 ref={heading} tabIndex={-1}>
          {words.title}
        </h2>
        <Button onClick={() => stopScheduling()}>{words.leave}</Button>
        <Button disabled={step === 0} onClick={takeBack}>
          {words.takeBack}
        </Button>
      </div>
      {possible.length === 0 && <p>{words.nothing}</p>}
      {hosts.map((address) => {
        const here = possible.filter((choice) => hostOf(choice) === address);
        if (here.length === 0 && !isClient(address)) return null;
        return (
          <section key={address} aria-label={name(address)}>
            <h3>{name(address)}</h3>
            <ol className="row-buttons">
              {here.map((choice) => {
                const place = possible.indexOf(choice);
                return (
                  <ChoiceItem
                    key={JSON.stringify(choice)}
                    choice={choice}
                    place={place}
                    world={world}
                    preview={text.outcomeText(previewActionEvents(timeline, step, choice), name)}
                    onTake={() => take(place)}
                  />
                );
              })}
              {isClient(address) && <Ask client={address} />}
            </ol>
          </section>
        );
      })}
      <p className="insp-note">{words.about(formatMs(world.nowUs))}</p>
      <p className="insp-note choices-keys">{words.keys}</p>
    </section>
  );
}

function hostOf(choice: StepChoice): Address {
  return choice.do === 'takeMessage' ? choice.message.to : choice.server;
}

/** A client's command is not in the list by itself: it has to be thought of. */
function Ask({ client }: { readonly client: Address }) {
  const { choices: words } = useText();
  return (
    <li>
      <Button className="choice choice-ask" onClick={() => openDialog({ kind: 'command', client, server: null })}>
        {words.command}
      </Button>
    </li>
  );
}

function rowsIn(panel: HTMLElement | null): HTMLElement[] {
  return [...(panel?.querySelectorAll<HTMLElement>('.choice') ?? [])];
}

function placeOfFocus(panel: HTMLElement | null): number {
  return rowsIn(panel).indexOf(document.activeElement as HTMLElement);
}

/** Whether a key was one of the panel's: numbers choose, arrows go through the rows, Backspace takes back, Esc leaves. */
function keyOf(key: string, take: (place: number) => void, panel: HTMLElement | null, back: () => void): boolean {
  if (/^[1-9]$/.test(key)) take(Number(key) - 1);
  else if (key === 'Backspace') back();
  else if (key === 'Escape') stopScheduling();
  else if (key === 'ArrowDown' || key === 'ArrowUp') {
    const rows = rowsIn(panel);
    const next = placeOfFocus(panel) + (key === 'ArrowDown' ? 1 : -1);
    rows[Math.max(0, Math.min(next, rows.length - 1))]?.focus();
  } else return false;
  return true;
}

/** What was chosen is gone from the list: the focus goes to what stands in its place. At first it is on the heading. */
function useFocusAgain(
  panel: { readonly current: HTMLElement | null },
  heading: { readonly current: HTMLElement | null },
): (place: number) => void {
  const wanted = useRef<number | null>(null);
  useEffect(() => {
    heading.current?.focus();
  }, [heading]);
  useEffect(() => {
    if (wanted.current === null) return;
    const rows = rowsIn(panel.current);
    const row = rows[Math.min(wanted.current, rows.length - 1)] ?? heading.current;
    wanted.current = null;
    row?.focus();
  });
  return (place) => {
    wanted.current = Math.max(0, place);
  };
}

interface Props {
  readonly choice: StepChoice;
  /** Among all that is possible, from 0: the first nine have a key. */
  readonly place: number;
  readonly world: World;
  /** What it would do. */
  readonly preview: string;
  readonly onTake: () => void;
}

/** One event that can be the next. Under the pointer or the focus it is lit in all views. */
function ChoiceItem({ choice, place, world, preview, onTake }: Props) {
  const { choices: words, nounOf } = useText();
  const name = useNames();
  const thing = thingOf(choice);
  const isLit = useApp(({ selection }) => sameSelection(selection, thing));
  const envelope =
    choice.do === 'takeMessage'
      ? messagesInFlight(world).find((other) => isSameMessage(other, choice.message))
      : undefined;
  const what =
    envelope === undefined ? ownEvent(choice, words) : words.from(nounOf(envelope.message), name(envelope.from));
  return (
    <li>
      <Button
        className={isLit ? 'choice choice-lit' : 'choice'}
        onClick={onTake}
        onFocus={() => appStore.getState().setHover(thing)}
        onBlur={() => appStore.getState().setHover(null)}
        {...hoverHighlightProps(thing)}
      >
        <svg className="choice-mark" width="28" height="28" viewBox="-13 -15 30 30" aria-hidden="true">
          {envelope === undefined ? (
            <OwnMark choice={choice} />
          ) : (
            <SvgMarks marks={drawMessageGlyph(getMessageAppearance(envelope.message))} />
          )}
        </svg>
        <span className="choice-what">{what}</span> <span className="insp-note">{whenOf(choice, world, words)}</span>{' '}
        <span className="choice-would insp-note">{preview}</span>
        {place < 9 && <kbd>{place + 1}</kbd>}
      </Button>
    </li>
  );
}

function thingOf(choice: StepChoice): Selection {
  if (choice.do === 'takeMessage') return { kind: 'message', ref: choice.message };
  return { kind: isClient(choice.server) ? 'client' : 'server', id: choice.server };
}

/** What happens to a host by itself: no message brings it. */
function ownEvent(choice: StepChoice, words: Messages['choices']): string {
  if (choice.do !== 'takeTimer') return words.write;
  if (isClient(choice.server)) return words.timeout;
  return choice.timer === ELECTION_TIMER ? words.election : words.heartbeat;
}

function whenOf(choice: StepChoice, world: World, words: Messages['choices']): string {
  const dueUs = dueOf(choice, world);
  if (typeof dueUs === 'string') return words[dueUs];
  return dueUs < world.nowUs ? words.overdue : words.due(formatMs(dueUs));
}

function dueOf(choice: StepChoice, world: World): number | 'held' | 'frozen' {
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
      const place = world.hosts.findIndex(({ address }) => address === choice.server);
      const dueUs = world.timerDueUs[place * TIMER_NAMES.length + choice.timer] ?? Infinity;
      return dueUs === Infinity ? 'frozen' : dueUs;
    }
  }
}

/** A clock for a timer, a disk for a write. */
function OwnMark({ choice }: { readonly choice: StepChoice }) {
  const d =
    choice.do === 'takeTimer'
      ? 'M0 -8a8 8 0 1 1 0 16a8 8 0 1 1 0 -16M0 -4.500V0l3 2.500'
      : 'M-7 -5c0-1.800 3-3 7-3s7 1.200 7 3s-3 3-7 3s-7-1.200-7-3v10c0 1.800 3 3 7 3s7-1.200 7-3v-10';
  return <path className="choice-own" d={d} />;
}
