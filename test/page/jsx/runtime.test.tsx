import { render } from '@testing-library/react';
import { expect, it, onTestFinished, vi } from 'vitest';

function Term({ term }: { readonly term: number }) {
  return <>term {term}</>;
}

it('treats an element whose key follows a spread like any other', () => {
  const warn = vi.spyOn(console, 'error');
  onTestFinished(() => warn.mockRestore());
  const rest = { title: 'vote' };
  const line = (key: string) => (
    <p {...rest} key={key}>
      S2 sets{' '}
      <code {...rest} key="field">
        votedFor
      </code>
      <br />
    </p>
  );

  const { container, rerender } = render(line('first'));
  expect(container.innerHTML).toBe(
    '<p title="vote"><raft-text>S2 sets </raft-text><code translate="no" title="vote">votedFor</code><br></p>',
  );
  expect(warn).not.toHaveBeenCalled();

  const first = container.firstChild;
  rerender(line('second'));
  expect(container.firstChild).not.toBe(first);
});

it("wraps a fragment's text in HTML, but not in SVG, which would not draw it", () => {
  const { container } = render(
    <div>
      <Term term={2} />
      <svg>
        <title>
          <Term term={3} />
        </title>
        <text>
          S1, <Term term={4} />
        </text>
      </svg>
    </div>,
  );

  expect(container.innerHTML).toBe(
    '<div><raft-text>term 2</raft-text><svg><title>term 3</title><text>S1, term 4</text></svg></div>',
  );
});
