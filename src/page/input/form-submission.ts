import { getPageSignal } from '#scheduler/page-lifetime.ts';

/** Like `requestSubmit`, which an iframe without `allow-forms` ignores. The page's forms need only their handlers. */
export function submitForm(form: HTMLFormElement): void {
  if (form.reportValidity()) form.dispatchEvent(new SubmitEvent('submit', { bubbles: true, cancelable: true }));
}

const SUBMIT_BUTTON = 'button[type="submit"]';

function takeOver(event: Event, form: HTMLFormElement | null): void {
  if (form === null || event.defaultPrevented) return;
  event.preventDefault();
  submitForm(form);
}

/** Makes submit buttons and Enter work without `allow-forms`. An iframe cannot tell whether it has that permission. */
export function submitFormsByScript(): void {
  const onClick = (event: MouseEvent): void => {
    const button = event.target instanceof Element ? event.target.closest<HTMLButtonElement>(SUBMIT_BUTTON) : null;
    if (button?.disabled === false) takeOver(event, button.form);
  };
  document.addEventListener('click', onClick, { signal: getPageSignal() });

  const onKeyDown = (event: KeyboardEvent): void => {
    const form = event.key === 'Enter' && event.target instanceof HTMLInputElement ? event.target.form : null;
    // If the form has a submit button, the browser clicks it.
    if (form?.querySelector(SUBMIT_BUTTON) === null) takeOver(event, form);
  };
  document.addEventListener('keydown', onKeyDown, { signal: getPageSignal() });
}
