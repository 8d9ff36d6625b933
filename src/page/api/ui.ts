/** What plugins may import from the page. Components and hooks for a plugin's dialogs, panes and pages. */

export { lazyModule } from '#base/lazy-module.ts';
export { Button } from '../controls/button.tsx';
export { CheckboxField, SelectField, TextField } from '../controls/fields.tsx';
export { ModalDialog, ValidationErrorList } from '../controls/modal-dialog.tsx';
export { openPrintDialog, PrintOnlyContent } from '../controls/print-layout.tsx';
export { type TimeZoomController, watchTimeZoom } from '../hooks/time-window.ts';
export { useElementSize } from '../hooks/use-size.ts';
export { ariaRoleProps } from '../input/pointing.ts';
export { lazyComponent } from '../loading/lazy-component.ts';
export { InheritedRunNote } from '../shell/inherited-run-note.tsx';
export { RouteCard } from '../shell/route-card.tsx';
export { copyLinkToClipboard, RoutePageHeader } from '../shell/route-page.tsx';
export { RouteLink } from '../shell/top-bar.tsx';
