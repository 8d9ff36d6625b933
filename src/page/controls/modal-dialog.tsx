import { type ReactNode, useId, useLayoutEffect, useRef } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { useTexts } from '../store/texts.ts';
import { isSandboxed } from '../store/view/page-url.ts';
import '../styles/controls.css';
import '../styles/dialogs.css';
import { focusInSight } from '../input/scrolling.ts';
import { closeDialog } from '../store/view/open-dialog.ts';
import { Button } from './button.tsx';

/** A native modal dialog. The browser traps and restores the focus. Esc or a click on the backdrop closes it. */
export function ModalDialog(props: {
  readonly title: string;
  readonly wide?: boolean;
  /** Makes the dialog as large as the viewport allows. */
  readonly full?: boolean;
  readonly children: ReactNode;
}) {
  const { dialogs } = useTexts();
  const dialog = useRef<HTMLDialogElement>(null);
  const heading = useId();

  useLayoutEffect(() => {
    const element = dialog.current;
    if (element === null) return;
    element.showModal();
    // Focus the first useful control. By default the browser would focus the close button, which comes first.
    const first = element.querySelector<HTMLElement>(
      'form :is(input, select), .palette-input, .scene, [data-autofocus], [data-first] :is(button, select)',
    );
    focusInSight(first);
    // The initial text is only an example, so select it for the user to overwrite.
    if (first instanceof HTMLInputElement) first.select();
    // The focus is restored only if the dialog is closed before it is removed from the DOM.
    return () => element.close();
  }, []);

  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the browser already closes the dialog on Esc.
    <dialog
      ref={dialog}
      className={props.full === true ? 'window full' : props.wide === true ? 'window wide' : 'window'}
      aria-labelledby={heading}
      onCancel={(event) => {
        // Close right on Esc. The `close` event fires later and could close a dialog that was opened in the meantime.
        if (event.target === dialog.current) closeDialog();
      }}
      onClose={() => {
        // A replaced dialog fires `close` late, which must not close its replacement.
        if (dialog.current?.open === false) closeDialog();
      }}
      onClick={(event) => {
        if (event.target === dialog.current) dialog.current.close();
      }}
    >
      <div className="window-body">
        <header>
          <h2 id={heading}>{props.title}</h2>
          <Button variant="icon" aria-label={dialogs.close} onClick={() => dialog.current?.close()}>
            <Icon name="close" size={18} />
          </Button>
        </header>
        {props.children}
      </div>
    </dialog>
  );
}

interface DialogFooterProps {
  readonly submitLabel: string;
  readonly problems?: readonly string[];
}

/** The footer of a dialog form. It is sticky, so the problems are in sight wherever the form has been scrolled to. */
export function DialogFooter({ submitLabel, problems = [] }: DialogFooterProps) {
  const { dialogs } = useTexts();
  return (
    <footer>
      <ValidationErrorList problems={problems} />
      <Button variant="secondary" onClick={closeDialog}>
        {dialogs.cancel}
      </Button>
      <Button type="submit" variant="primary">
        {submitLabel}
      </Button>
    </footer>
  );
}

/** Warns that downloads and printing may be blocked, since a sandboxed iframe cannot detect that. */
export function SandboxWarning() {
  const { embed } = useTexts();
  return isSandboxed() && <p className="window-note">{embed.mayBeForbidden}</p>;
}

/** Lists validation errors. Renders nothing if there are none. */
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
