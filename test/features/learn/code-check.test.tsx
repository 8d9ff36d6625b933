import { render } from '@testing-library/react';
import { expect, it } from 'vitest';
import { CAUSES } from '#features/learn/causes/catalog.ts';
import CodeCheck from '#features/learn/causes/code-check.tsx';
import '../../page/page.tsx';

it('names the extensions that the demonstration of a mistake in basic Raft runs with', () => {
  for (const { rule, demonstration } of CAUSES.filter(({ feature }) => feature === 'basic')) {
    const extension = /^with: (.*)/m.exec(demonstration.script ?? '')?.[1];
    const { container } = render(<CodeCheck rule={rule} />);

    if (extension === undefined) expect(container).not.toHaveTextContent('runs with');
    else expect(container).toHaveTextContent(new RegExp(`runs with .*${extension}`, 'i'));
  }
});
