/** What tools may import from the page. Components and hooks for a tool's dialogs, panes and pages. */

export { CLUSTER_SETTINGS_FIELDS, getScenarioSettings } from '../commands/settings-form.ts';
export { Button } from '../controls/button.tsx';
export { useDisplayedStep } from '../controls/displayed-step.ts';
export { CheckboxField, SelectField, TextField } from '../controls/fields.tsx';
export { type FormFieldSpec, type FormSchema, type RawFieldInput, toRawFormInput } from '../controls/form.ts';
export { lazyComponent, preload } from '../controls/lazy-component.ts';
export { lazyModule } from '../controls/lazy-module.ts';
export { ModalDialog, SandboxWarning, ValidationErrorList } from '../controls/modal-dialog.tsx';
export { ariaRoleProps } from '../controls/pointing.ts';
export { PopoverMenu } from '../controls/popover-menu.tsx';
export { openPrintDialog, PrintOnlyContent } from '../controls/print-layout.tsx';
export { QueryEditor } from '../controls/query-editor.tsx';
export { type TimeZoomController, watchTimeZoom } from '../controls/time-window.ts';
export { ToolSlot } from '../controls/tool-slot.tsx';
export { useElementSize } from '../controls/use-size.ts';
export { PresentationPicture } from '../shell/presentation-view.tsx';
export { RouteCard } from '../shell/route-card.tsx';
export { copyLinkToClipboard, LazySceneThumbnail, RoutePageHeader } from '../shell/route-page.tsx';
export { RouteLink } from '../shell/top-bar.tsx';
