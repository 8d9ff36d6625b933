import { type ReactNode, useId, useLayoutEffect, useRef } from 'react';
import { Icon } from '../../picture/marks/icons.tsx';
import { isSandboxed } from '../shared/page-url.ts';
import { useText } from '../state/text.ts';
import './controls.css';
import './dialogs.css';
import { Button } from '../shared/button.tsx';
import { closeDialog } from '../state/open-dialog.ts';

/** A window over the page: the browser keeps the focus inside, and gives it back. Esc and a click beside it close. */
export function ModalDialog(props: {
  readonly title: string;
  readonly wide?: boolean;
  /** As large as the page allows. */
  readonly full?: boolean;
  readonly children: ReactNode;
}) {
  const { dialogs } = useText();
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useLayoutEffect(() => {
    const element = dialog.current;
    if (element === null) return;
    element.showModal();
    // The browser would focus the first button, which closes.
    const first = element.querySelector<HTMLElement>(
      'form :is(input, select), .palette-input, .scene, [data-first] :is(button, select)',
    );
    first?.focus();
    // What stands in a field is an example: whoever types replaces it.
    if (first instanceof HTMLInputElement) first.select();
    // Closing before the element leaves the page is what gives the focus back to where it was.
    return () => element.close();
  }, []);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the browser closes a dialog by Esc itself.
    <dialog
      ref={dialog}
      className={props.full === true ? 'window full' : props.wide === true ? 'window wide' : 'window'}
      aria-labelledby={heading}
      onCancel={(event) => {
        // At once after Esc: `close` comes later, and would take a window with it that a key has opened since.
        if (event.target === dialog.current) closeDialog();
      }}
      onClose={() => {
        // A window that gave way to another one tells so late: it must not take that one with it.
        if (dialog.current?.open === false) closeDialog();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) dialog.current.close();
      }}
    >
      <div className="window-body">
        <header>
          <h2 id={heading}>{props.title}</h2>
          <Button aria-label={dialogs.close} onClick={() => dialog.current?.close()}>
            <Icon name="close" size={18} />
          </Button>
        </header>
        {props.children}
      </div>
    </dialog>
  );
}

/** The foot of a form: what it does, and the way out. */
export function DialogFooter({ submitLabel }: { readonly submitLabel: string }) {
  const { dialogs } = useText();
  return (
    <footer>
      <Button onClick={closeDialog}>{dialogs.cancel}</Button>
      <button type="submit" className="primary">
        {submitLabel}
      </button>
    </footer>
  );
}

/** Beside buttons that save or print: in some frames they do nothing, and the browser does not tell the page. */
export function SandboxWarning() {
  const { embed } = useText();
  return isSandboxed() && <p className="window-note">{embed.mayBeForbidden}</p>;
}

/** What is wrong with what was written. */
export function ValidationErrorList({ problems }: { readonly problems: readonly string[] }) {
  if (problems.length === 0) return null;
  return (
    <ul className="window-problems" role="alert">
      {problems.map((problem) => (
        <li key={problem}>{problem}</li>
      ))}
    </ul>
  );
}
