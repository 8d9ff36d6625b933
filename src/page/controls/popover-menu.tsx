import './popover-menu.css';
import { type MouseEvent, type ReactNode, type ToggleEvent, useId, useRef } from 'react';
import { Button, type ButtonProps } from './button.tsx';

/** The approximate size of an open menu, in px. */
const MENU_SIZE = { width: 220, height: 290 };
const MARGIN = 8;

interface Props {
  readonly label: string;
  readonly button: ButtonProps;
  /** A fixed width in px, for a menu whose items wrap. */
  readonly width?: number;
  readonly children: ReactNode;
}

/** Checkboxes leave the menu open, so that several can be changed. */
function closeAfterAction({ target, currentTarget }: MouseEvent<HTMLElement>): void {
  if (target instanceof Element && target.closest('button, a') !== null) currentTarget.hidePopover();
}

/** A button that opens a list of ordinary controls. Menus of commands use `openMenu`. */
export function PopoverMenu({ label, button, width, children }: Props) {
  const id = useId();
  const opener = useRef<HTMLButtonElement>(null);

  const place = ({ currentTarget: { style } }: ToggleEvent<HTMLElement>): void => {
    const box = opener.current?.getBoundingClientRect();
    if (box === undefined) return;
    // Below the button, the menu leaves in view what it is about.
    const isAbove = innerHeight - box.bottom < Math.min(MENU_SIZE.height, box.top);
    const minRight = width === undefined ? MENU_SIZE.width : width + MARGIN;
    if (width !== undefined) style.width = `${Math.min(width, innerWidth - 2 * MARGIN)}px`;
    style.right = `${Math.max(MARGIN, innerWidth - Math.max(box.right, minRight))}px`;
    style.top = isAbove ? 'auto' : `${box.bottom}px`;
    style.bottom = isAbove ? `${innerHeight - box.top}px` : 'auto';
    style.maxHeight = `${(isAbove ? box.top : innerHeight - box.bottom) - MARGIN}px`;
  };

  return (
    <>
      <Button {...button} ref={opener} popoverTarget={id} />
      <fieldset
        id={id}
        className="popover-menu"
        popover="auto"
        aria-label={label}
        onBeforeToggle={place}
        onClickCapture={closeAfterAction}
      >
        {children}
      </fieldset>
    </>
  );
}
