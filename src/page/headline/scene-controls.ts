/** The components that only a scene needs. They load with the code that opens links, and so before any scene. */

export { GuessFeedback, QuestionAnswers } from './answers.tsx';
export { NextButton } from './next-button.tsx';
export { AnswersSpacer, HeadlineSpacer } from './spacers.tsx';
