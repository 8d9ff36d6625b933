import { type CSSProperties, Fragment, useId, useMemo, useState } from 'react';
import { clamp } from '#base/clamp.ts';
import { usToMs } from '#base/time.ts';
import { isClientOrder } from '#engine/cluster/types.ts';
import { layOutPins, type PinExtent, type PinGroup } from '#picture/layout/pins.ts';
import { estimateTextWidth, truncateWithEllipsis } from '#picture/layout/text-metrics.ts';
import { Icon } from '#picture/svg/icons.tsx';
import {
  describeLapsedAction,
  describePlacedAction,
  describeSteering,
  getShortActionLabel,
} from '#texts/describe/actions.ts';
import type { Texts } from '#texts/texts.ts';
import type { HostNamer } from '#texts/types.ts';
import { isEditable } from '#timeline/editing/move.ts';
import { Button } from '../controls/button.tsx';
import { openPane } from '../layout/panes.ts';
import { getCurrentBranch, hasStops, isSceneDraft } from '../store/current-run.ts';
import { useAppState } from '../store/hooks.ts';
import { useHostNamer, useTexts } from '../store/texts.ts';
import type { Pin } from './pin-list.ts';
import { useLapsedActions } from './use-lapsed-actions.ts';
import { goToPin, usePinEditing } from './use-pin-editing.ts';

/** Sizes of a label in px. */
const FONT_SIZE = 12;
const PADDING = 14;
const MAX_LABEL_LETTERS = 14;
/** A count of up to this many pins fans out when it is clicked. A larger one opens the list of actions. */
const MAX_FANNED_PINS = 8;
/** The most pins that a scene shows. More would form a wall above its stops, so they fold into one count. */
const MAX_SCENE_PINS = 9;

const TICK_WIDTH = 7;

type LabelledPin = Pin & PinExtent & { readonly label: string; readonly isTick?: true; readonly isNamed?: boolean };

/** Lays out the clients' commands as ticks rather than flags. Those too close together for that keep their labels. */
function layOutTicks(pins: readonly LabelledPin[], width: number): PinGroup<LabelledPin>[] {
  const commands = pins.filter(
    ({ actions: [{ action, place, partOf }] }) =>
      action.do === 'tell' && isClientOrder(action.order) && partOf === undefined && !('repeat' in place),
  );
  const ticks = commands.map((pin): LabelledPin => ({ ...pin, width: TICK_WIDTH, isTick: true }));
  return layOutPins(ticks, width, () => TICK_WIDTH).filter((group) => group.pins.length === 1);
}

function measureLabel(label: string): number {
  return estimateTextWidth(label, FONT_SIZE) + PADDING;
}

/** Returns the left edge of a tick's label, which is centred on the tick as far as the row allows. */
function getTickLabelLeft({ x, label }: LabelledPin, rowWidth: number): number {
  return clamp(x - measureLabel(label) / 2, 0, rowWidth - measureLabel(label));
}

/** Names the ticks whose label touches neither a flag nor the label before it. */
function nameTicks(
  ticks: readonly PinGroup<LabelledPin>[],
  flags: readonly PinGroup<LabelledPin>[],
  rowWidth: number,
): PinGroup<LabelledPin>[] {
  let freeFrom = 0;
  const nameTick = (pin: LabelledPin): LabelledPin => {
    const left = getTickLabelLeft(pin, rowWidth);
    const right = left + measureLabel(pin.label);
    const isNamed = left >= freeFrom && flags.every((flag) => flag.left + flag.width <= left || right <= flag.left);
    if (isNamed) freeFrom = right;
    return { ...pin, isNamed };
  };
  return ticks.map((tick) => ({ ...tick, pins: tick.pins.map(nameTick) }));
}

/** Lays out the ticks, and the flags or counts of the other pins. */
function groupPins(
  labelled: readonly LabelledPin[],
  width: number,
  isScene: boolean,
  texts: Texts,
): PinGroup<LabelledPin>[] {
  const measureCount = (merged: readonly LabelledPin[]): number => measureLabel(texts.pins.several(merged.length));
  const sorted = labelled.toSorted((a, b) => a.x - b.x);
  const ticks = layOutTicks(sorted, width);
  const tickIds = new Set(ticks.map((tick) => tick.pins[0]?.id));
  const flags = sorted.filter(({ id }) => !tickIds.has(id));

  const laidOut = layOutPins(flags, width, measureCount);
  const isFolded = isScene && flags.length > MAX_SCENE_PINS;
  const shown = isFolded ? [{ pins: flags, left: laidOut[0]?.left ?? 0, width: measureCount(flags) }] : laidOut;
  return [...nameTicks(ticks, shown, width), ...shown];
}

function getPinLabel({ actions: [{ action, place, partOf }] }: Pin, name: HostNamer, texts: Texts): string {
  const whole =
    partOf === undefined ? getShortActionLabel(action, name, texts) : describeSteering(partOf, name, texts, 'label');
  const short = truncateWithEllipsis(whole, MAX_LABEL_LETTERS);
  return 'repeat' in place ? `${short} ↻` : short;
}

function describePins(pins: readonly Pin[], name: HostNamer, texts: Texts): string {
  return pins
    .slice(0, MAX_FANNED_PINS)
    .map(({ actions }) => describePlacedAction(actions[0], name, texts))
    .join('\n');
}

interface Props {
  readonly pins: readonly Pin[];
  readonly span: number;
  readonly width: number;
}

/** The run's actions as pins. Moving or removing one replays the run as a what-if. */
export default function Pins({ pins, span, width }: Props) {
  const texts = useTexts();
  const name = useHostNamer();
  const helpId = useId();
  const isScene = useAppState((state) => hasStops(state) && !isSceneDraft(state));
  const lapsed = useLapsedActions(useAppState(getCurrentBranch));
  const { dragged, getHandlers, remove } = usePinEditing(span, width);
  const [focusedId, setFocusedId] = useState<number | null>(null);
  const [fannedId, setFannedId] = useState<number | null>(null);
  const groups = useMemo(() => {
    const labelled = pins.map((pin): LabelledPin => {
      const atUs = pin.id === dragged?.id ? dragged.atUs : pin.atUs;
      const label = getPinLabel(pin, name, texts);
      return { ...pin, atUs, label, x: (atUs / span) * width, width: measureLabel(label) };
    });
    return groupPins(labelled, width, isScene, texts);
  }, [pins, dragged, span, width, texts, name, isScene]);

  const renderPin = (pin: LabelledPin, left: number, row = 0) => {
    const [placed] = pin.actions;
    const lapse = lapsed.find(({ action }) => action === placed.action);
    const description =
      lapse === undefined ? describePlacedAction(placed, name, texts) : describeLapsedAction(lapse, name, texts);
    const time = `${usToMs(pin.atUs)} ms`;
    const isSteering = placed.partOf !== undefined;
    const style = { left, width: pin.width, '--stem': `${pin.x - left}px`, '--row': row } as CSSProperties;
    const labelWidth = measureLabel(pin.label);
    const labelLeft = pin.isTick === true ? getTickLabelLeft(pin, width) : left;
    const element = (
      <Fragment key={pin.id}>
        <div
          className={lapse === undefined ? 'pin' : 'pin lapsed'}
          style={style}
          data-tick={pin.isTick && (pin.isNamed === true ? 'named' : 'bare')}
          role="slider"
          tabIndex={0}
          title={`${description}, ${time}\n${isSteering ? texts.pins.steering.help : texts.pins.help}`}
          aria-label={description}
          aria-describedby={isSteering ? undefined : helpId}
          aria-valuemin={0}
          aria-valuemax={usToMs(span)}
          aria-valuenow={usToMs(pin.atUs)}
          aria-valuetext={time}
          aria-readonly={isSteering || !isEditable(placed)}
          onFocus={() => setFocusedId(pin.id)}
          {...(isEditable(placed)
            ? getHandlers(pin)
            : { onPointerUp: ({ currentTarget }) => goToPin(pin, currentTarget) })}
        >
          {pin.isTick === true ? (
            <span className="pin-label" style={{ left: labelLeft - left, width: labelWidth }}>
              {pin.label}
            </span>
          ) : (
            pin.label
          )}
          {pin.id === dragged?.id && <span className="pin-time">{dragged.isLive ? time : texts.pins.onRelease}</span>}
        </div>
        {isEditable(placed) && dragged === null && (
          <Button
            className="pin-delete"
            style={{ ...style, left: labelLeft + labelWidth, width: undefined }}
            tabIndex={-1}
            aria-label={texts.pins.remove(description)}
            onClick={() => remove(pin)}
          >
            <Icon name="close" />
          </Button>
        )}
      </Fragment>
    );
    return { order: pin.id, element };
  };

  const elements = groups.flatMap(({ pins: members, left, width: labelWidth }) => {
    const [first] = members;
    if (first === undefined) return [];
    if (members.length === 1) return [renderPin(first, left)];
    const isFanned = members.length <= MAX_FANNED_PINS && members.some(({ id }) => id === fannedId);
    // The pin that the user holds stays visible when it runs into others.
    const visible = isFanned && dragged === null ? members : members.filter(({ id }) => id === focusedId);
    const count = (
      <Button
        key={`count ${first.id}`}
        className="pin pin-count"
        style={{ left, width: labelWidth, '--stem': `${first.x - left}px` } as CSSProperties}
        title={describePins(members, name, texts)}
        aria-expanded={isFanned}
        onFocus={() => setFocusedId(null)}
        onClick={() => {
          if (members.length > MAX_FANNED_PINS) openPane('story');
          else setFannedId(isFanned ? null : first.id);
        }}
      >
        {texts.pins.several(members.length)}
      </Button>
    );
    return [
      { order: first.id - 0.5, element: count },
      ...visible.map((pin, index) => renderPin(pin, Math.min(pin.x, width - pin.width), visible.length - index)),
    ];
  });
  return (
    <fieldset
      className="pins"
      aria-label={texts.pins.region}
      onBlur={({ currentTarget, relatedTarget }) => {
        if (currentTarget.contains(relatedTarget)) return;
        setFocusedId(null);
        setFannedId(null);
      }}
    >
      {/* Reordering elements would release the pointer capture, so pins keep the order of the run's action list. */}
      {elements.sort((a, b) => a.order - b.order).map(({ element }) => element)}
      <span id={helpId} hidden>
        {texts.pins.help}
      </span>
    </fieldset>
  );
}
