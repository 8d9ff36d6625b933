import './pane-tools.css';
import { type ReactNode, use } from 'react';
import { createPortal } from 'react-dom';
import { PaneToolbarContext } from '#page/layout/pane-tools.ts';
import { useLayout } from '#page/layout/use-layout.ts';
import FollowBar from './story/follow-bar.tsx';

/** A pane's one toolbar. The debugger's column has a place for it. Elsewhere it tops the pane, with the stepping buttons. */
export function PaneTools({ className, children }: { readonly className: string; readonly children: ReactNode }) {
  const { isDebugging, column } = useLayout();
  const toolbar = use(PaneToolbarContext);
  const tools = <div className={`text-buttons pane-tools ${className}`}>{children}</div>;
  if (toolbar !== null) return createPortal(tools, toolbar);

  return (
    <div className="pane-toolbar">
      {tools}
      {isDebugging && column === null && <FollowBar />}
    </div>
  );
}
