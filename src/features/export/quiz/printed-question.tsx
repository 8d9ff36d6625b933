import './printed-question.css';
import { Children, type ReactNode } from 'react';
import { fitsInQrCode, QrCode } from '#page/sharing/qr-code.tsx';
import { useFeatureTexts, useTexts } from '#page/store/texts.ts';
import { isLocalUrl } from '#page/store/view/page-url.ts';
import { formatChoiceLabel } from '#scenario/choice-labels.ts';
import { getPicturesTexts } from '../texts/index.ts';
import type { Premise, QuizItem } from './quiz-item.ts';

/** A question and its answer on paper, for handouts, worksheets and their keys. */

interface Props {
  readonly number: number;
  readonly item: QuizItem;
}

/** Prints a question with its premises. `children` are pictures of the moment. */
export function PrintedQuestion({ number, item, children }: Props & { readonly children?: ReactNode }) {
  const { premises } = useFeatureTexts(getPicturesTexts);
  return (
    <li className="printed-item">
      <h3>{premises.question(number)}</h3>
      {children}
      {item.premises.map((premise) => (
        <PrintedPremise key={premise.text} premise={premise} />
      ))}
      <div className="printed-question">
        <p>{item.question}</p>
        <AnswerSpace item={item} />
        {item.caveat !== null && <Caveat caveat={item.caveat} link={item.link} />}
      </div>
    </li>
  );
}

/** Prints one premise of a question. Steps and cells can repeat, so `Children.map` keys them by their position. */
function PrintedPremise({ premise }: { readonly premise: Premise }) {
  const List = premise.kind === 'steps' ? 'ol' : 'ul';
  return (
    <div className="printed-premise">
      <p>{premise.text}</p>
      {'items' in premise && (
        <List>
          {Children.map(premise.items, (item) => (
            <li>{item}</li>
          ))}
        </List>
      )}
      {premise.kind === 'table' && (
        <table>
          <thead>
            <tr>
              {Children.map(premise.head, (heading) => (
                <th>{heading}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {premise.rows.map((cells) => (
              <tr key={cells[0]}>
                {Children.map(cells, (cell) => (
                  <td>{cell}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </div>
  );
}

function AnswerSpace({ item }: Pick<Props, 'item'>) {
  const { choices, choiceLabels, key: answerKey } = item;
  const { premises } = useFeatureTexts(getPicturesTexts);
  if (choices.length > 0)
    return Children.map(choices, (choice, index) => (
      <p>
        {formatChoiceLabel(choiceLabels, index)}. {choice}
      </p>
    ));

  if (answerKey?.kind === 'servers')
    return (
      <p>
        {premises.tickServers}
        {answerKey.options.map(({ name }) => (
          <span key={name} className="printed-option">
            {name}
          </span>
        ))}
      </p>
    );

  return <div className="printed-lines">{answerKey?.kind === 'index' && premises.writeIndex}</div>;
}

/** The longest link that is printed. Nobody types a longer one. */
const MAX_PRINTED_LINK_LENGTH = 120;

function Caveat({ caveat, link }: Pick<QuizItem, 'caveat' | 'link'>) {
  const { embed } = useTexts();
  const isReachable = !isLocalUrl(link);
  const isShort = link.length <= MAX_PRINTED_LINK_LENGTH;
  return (
    <div className="printed-caveat">
      <span>
        {isReachable ? <a href={link}>{caveat}</a> : caveat} {isReachable && isShort && link}
      </span>
      {isReachable && fitsInQrCode(link) && <QrCode url={link} label={embed.qrImage(link)} />}
    </div>
  );
}

/**
 * Prints a question's entry in the answer key. `title` names the question's scene. It can give the answer away, so only
 * the key has it.
 */
export function PrintedAnswer({ number, item, title }: Props & { readonly title?: string }) {
  const { question, right, because, key } = item;
  return (
    <div className="printed-key">
      <p>
        {number}. {question} <small>{title}</small>
      </p>
      {right !== null && (
        <p>
          <b>
            {key?.kind === 'choice' && `${formatChoiceLabel(item.choiceLabels, key.right)}. `}
            {right}
          </b>
        </p>
      )}
      <p>{because}</p>
    </div>
  );
}
