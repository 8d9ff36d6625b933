import './pane-header.css';
import type { ReactNode } from 'react';
import { Icon } from '#picture/svg/icons.tsx';
import { useTexts } from '../store/texts.ts';
import { Button } from './button.tsx';

interface Props {
  readonly title: string;
  /** Absent where the top bar's switch closes the pane. */
  readonly onClose?: (() => void) | undefined;
  /** The pane's own controls. */
  readonly children?: ReactNode;
}

/** The first row of an editor's or a task's pane. */
export function PaneHeader({ title, onClose, children }: Props) {
  const close = useTexts().shell.closePane(title);

  return (
    <header className="pane-header">
      <h2>{title}</h2>
      {children}
      {onClose && (
        <Button variant="icon" className="region-close" aria-label={close} title={close} onClick={onClose}>
          <Icon name="close" size={14} />
        </Button>
      )}
    </header>
  );
}
