import './requests.css';
import type { AriaAttributes, KeyboardEvent, ReactNode, SyntheticEvent } from 'react';
import type { Box } from '#picture/layout/point.ts';
import type { DrawnRequest } from '#picture/requests/row-marks.ts';
import { SvgMarks } from '#picture/svg/drawing.tsx';
import { ariaRoleProps } from '../input/pointing.ts';
import { useAppState } from '../store/hooks.ts';
import { openCommandHistory } from '../store/view/open-menu.ts';

interface Props extends AriaAttributes {
  readonly label: string;
  readonly box: Box;
  readonly onPress: (element: Element) => void;
  readonly children: ReactNode;
}

/**
 * A button inside a drawing: an area that lies beneath its marks, and whose label describes them. Its input does not
 * reach the drawing, where a click would select or seek.
 */
export function DrawnButton({ label, box, onPress, children, ...aria }: Props) {
  const press = (event: SyntheticEvent): void => {
    event.preventDefault();
    event.stopPropagation();
    onPress(event.currentTarget);
  };
  const pressOnKey = (event: KeyboardEvent): void => {
    if (event.key === 'Enter' || event.key === ' ') press(event);
  };

  const buttonProps = { ...ariaRoleProps('button', label, aria), tabIndex: 0, onClick: press, onKeyDown: pressOnKey };
  return (
    <>
      <rect className="drawn-button" {...box} rx={4} {...buttonProps} />
      <g aria-hidden pointerEvents="none">
        {children}
      </g>
    </>
  );
}

/** The row of a request. It reads as its sentence, and opens the steps that decided it. */
export function RequestButton({ request: { row, box, marks } }: { readonly request: DrawnRequest }) {
  const { sentStep, sentence } = row;
  const isOpen = useAppState(({ menu }) => {
    const subject = menu?.target.kind === 'command' ? menu.target.subject : null;
    return subject !== null && 'sentStep' in subject && subject.sentStep === sentStep;
  });

  return (
    <DrawnButton
      label={sentence}
      box={box}
      aria-haspopup="dialog"
      aria-expanded={isOpen}
      onPress={(element) => openCommandHistory({ sentStep }, element)}
    >
      <SvgMarks marks={marks} />
    </DrawnButton>
  );
}
