/** What features may import from the page. Components and hooks for a feature's dialogs, panes and pages. */

export { CLUSTER_SETTINGS_FIELDS, getScenarioSettings } from '../commands/settings-form.ts';
export { Button } from '../controls/button.tsx';
export { CheckboxField, SelectField, TextField } from '../controls/fields.tsx';
export { type FormFieldSpec, type FormSchema, type RawFieldInput, toRawFormInput } from '../controls/form.ts';
export { ModalDialog, SandboxWarning, ValidationErrorList } from '../controls/modal-dialog.tsx';
export { PopoverMenu } from '../controls/popover-menu.tsx';
export { openPrintDialog, PrintOnlyContent } from '../controls/print-layout.tsx';
export { QueryEditor } from '../controls/query-editor.tsx';
export { useDisplayedStep } from '../hooks/displayed-step.ts';
export { type TimeZoomController, watchTimeZoom } from '../hooks/time-window.ts';
export { useElementSize } from '../hooks/use-size.ts';
export { ariaRoleProps } from '../input/pointing.ts';
export { FeatureSlot } from '../loading/feature-slot.tsx';
export { lazyComponent, preload } from '../loading/lazy-component.ts';
export { lazyModule } from '../loading/lazy-module.ts';
export { PresentationPicture } from '../shell/presentation-view.tsx';
export { RouteCard } from '../shell/route-card.tsx';
export { copyLinkToClipboard, LazySceneThumbnail, RoutePageHeader } from '../shell/route-page.tsx';
export { RouteLink } from '../shell/top-bar.tsx';
