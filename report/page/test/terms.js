// terms.js: prints the terms that the page marks in some texts, without a browser.
// It reads the glossary and the texts from standard input. TestAWordIsMarkedWithItsMeaningThere starts it.
import {readFileSync} from 'node:fs';
import {indexTerms, findTerms} from '../glossary.js';

const {terms, texts} = JSON.parse(readFileSync(0, 'utf8'));
const glossary = indexTerms(terms);
const marksOf = ({text, brokers}) => findTerms(glossary, text, brokers.split(' '), new Set()).map(({written, term}) => [written, term.name.en]);
console.log(JSON.stringify(texts.map(text => Object.fromEntries(marksOf(text)))));
