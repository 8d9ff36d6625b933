import { fillTemplate } from '#texts/template.ts';
import { GRADING_LIMITS } from '../../model/limits.ts';

export const messages = {
  grading: {
    about: 'Your browser tests each submission. Nothing is uploaded or stored.',
    drop: 'Drop the export of your learning platform here, or the students’ own files.',
    accepted: 'That can be a text or CSV list of names and links, programs, scenario files, a folder or a ZIP.',
    addsRows: 'Their rows are added to the table.',
    chooseFiles: 'Choose files',
    chooseFolder: 'Choose a folder',
    reading: 'Reading the submissions…',
    progress: (done: number, count: number) => `Graded ${done} of ${count} submissions.`,
    cancelled: (done: number, count: number) => `You cancelled after ${done} of ${count} submissions.`,
    resume: 'Continue',
    summary: (solved: number, count: number) => `${solved} of ${count} submissions pass`,
    remark: (text: string) => `Only a remark: ${text}`,
    download: 'Save as CSV',
    clear: 'Clear table',
    columns: {
      name: 'Name',
      file: 'File',
      id: 'ID',
      numbered: (number: number) => `Column ${number}`,
      task: 'Task',
      score: 'Score',
      maxScore: 'Out of',
      failure: 'First failure',
      warnings: 'Remarks',
    },
    score: (score: number, maxScore: number) => `${score} of ${maxScore}`,
    notGraded: 'Not graded',
    open: 'Open',
    openWork: (name: string) => `Open the work of ${name}`,
    showing: (name: string) => `This is the work of ${name}.`,
    back: 'Back to the grades',

    noFiles: 'There are no files here. Choose the submissions, or the folder that has them.',
    noLinks: (file: string) => `${file} contains no Raftlight link. Each student’s line needs the link from Hand in.`,
    tooManyRows: (limit: number) => `There are more than ${limit} files or rows. Grade the class in parts.`,
    tooManyBytes: (megabytes: number) => `These files are larger than ${megabytes} MB. Grade the class in parts.`,
    unpacksTooLarge: (megabytes: number) =>
      `These archives unpack to more than ${megabytes} MB. Grade the class in parts.`,
    fileProblems: {
      unreadable: (file: string) => `${file} cannot be read. It may be damaged, or have a password.`,
      tooLarge: (file: string) => `${file} is larger than ${GRADING_LIMITS.fileBytes / 1e6} MB, and was not read.`,
      officeDocument: (file: string) => `${file} is a workbook or a document. Save the links as CSV or as plain text.`,
      unknownKind: (file: string) => `${file} has no Raftlight link, program or scenario.`,
      emptyFolder: (file: string) => `The folder ${file} is empty.`,
    },
    layouts: {
      list: 'Read as a list: each line is one submission.',
      files: 'Read as plain files: each file, or each line of a list, is one submission.',
      export: (platform: string) => `Read as a ${platform} export: each student’s files are one submission.`,
    },
    ambiguousNames:
      'Some file names look like a learning platform’s, but do not prove whose files they are. One student may have several rows.',
    mayBeCanvas: 'Some file names look like those of a Canvas export. Each file has its own row.',
    isCanvas: 'This is a Canvas export',
    tickCanvas: 'To merge each student’s files, tick “This is a Canvas export”.',
    notCanvas: 'These files were not read as a Canvas export, because their names do not fit one.',
    otherStep: (steps: string, count: number, due: number) =>
      fillTemplate('All links were made at {count:step|steps} {steps}, but they are graded up to step {due}.', {
        steps,
        count,
        due,
      }),
    doubtfulList: (file: string) =>
      `${file} has links on several lines, so each line has a row. They may all be one student’s.`,
    doubtfulPairing: (file: string) =>
      `In ${file}, each link got the name above it. If the names stand below the links, put each name and its link on one line.`,
    doubtfulTexts: (files: string) =>
      `A text with one link is read as one student’s work, and named after its file: ${files}. If it is a list, add the header “Name Link”.`,
    skippedAttachments: (files: string) => `Skipped beside a student’s work, with nothing to grade: ${files}`,
    skippedLines: (file: string, count: number, lines: string) =>
      fillTemplate('{file}: skipped as a header or comment: {count:line|lines} {lines}', { file, count, lines }),
    skippedFiles: (count: number, files: string) =>
      fillTemplate('Skipped {count} hidden or system {count:file|files}: {files}', { count, files }),
    guessedNames: (files: string) =>
      `These names may be wrong, because their archive does not say how they are encoded: ${files}. To be sure, unpack it on the computer that made it, and grade the folder.`,
    guessedEncoding: (file: string, encoding: string) =>
      `${file} is not UTF-8, and was read as ${encoding}. If its letters look wrong, save it as UTF-8.`,

    noLink: 'This line has no Raftlight link.',
    noTask: 'This link is not to a task. Ask for the link from Hand in, or from Share in the task.',
    linkWithoutCode: 'This link has no code. Ask for the link from Hand in.',
    fileWithoutCode: (file: string) => `${file} is a scenario without code. Ask for the link or the file from Hand in.`,
    badProgram: (line: number, problem: string) => `The program cannot run. Line ${line}: ${problem}`,
    internalError: (message: string) => `Raftlight failed on this submission: ${message}`,
    stepFails: (step: number) => `Step ${step} fails.`,
    noVerdict: (step: number, reason: string) => `Step ${step} has no verdict. ${reason}`,
    atLine: (line: number, sentence: string) => `Line ${line}: ${sentence}`,
    goalNotReached: 'The goal is not reached.',
    tooManyMoves: (used: number, allowed: number) => `It uses ${used} moves, and the task allows ${allowed}.`,
    forbiddenMove: 'The task does not allow one of the moves.',

    skippedSignOff: (line: string) => `The text from “${line}” on was not read as code.`,
    bestCounts: (count: number) => `The submission has ${count} attempts at this task. The best one counts.`,
    alsoHandedIn: (problem: string) => `Another part of the submission was not graded: ${problem}`,
    repeatedName: (count: number) => `This name has ${count} submissions for this task. Each has its own row.`,
    notTheLab: (task: string) => `This is the task “${task}”, not Build Raft.`,
  },
};
