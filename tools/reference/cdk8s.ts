/** The API reference of the npm package's cdk8s modules, from the declarations and comments of what they export. */
import { readFileSync } from 'node:fs';
import ts from 'typescript-5';
import { code, fenced, table } from './markdown.ts';

type Declaration = ts.ClassDeclaration | ts.InterfaceDeclaration | ts.TypeAliasDeclaration | ts.FunctionDeclaration;
type Member = ts.ClassElement | ts.TypeElement;

export function cdk8sPage(): readonly string[] {
  const kinds = exportsOf('constructs').filter(ts.isClassDeclaration);
  return [
    '# cdk8s API',
    'This page lists what the npm package `subnetes` exports for cdk8s. Start with [the guide](../guides/cdk8s.md).',
    ...['patterns', 'testing'].flatMap((module) => [`## subnetes/${module}`, ...exportsOf(module).flatMap(section)]),
    '## subnetes/constructs',
    'Each kind of Subnetes resource has a cdk8s class, which you instantiate with `new Kind(scope, id, { metadata, spec })`. [The field reference](../../crds/README.md) describes each `spec`. ' +
      'If a field refers to another object, pass either the name of that object or the cdk8s construct that defines it. The module also exports a TypeScript type for every nested object of a `spec`, such as `SubnetEgressProps`.',
    table(
      ['construct', 'description'],
      kinds.map((kind) => [code(nameOf(kind)), commentOf(kind)]),
    ),
  ];
}

const parse = (file: URL): ts.SourceFile =>
  ts.createSourceFile(file.pathname, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true);

const isDeclaration = (node: ts.Node): node is Declaration =>
  ts.isClassDeclaration(node) ||
  ts.isInterfaceDeclaration(node) ||
  ts.isTypeAliasDeclaration(node) ||
  ts.isFunctionDeclaration(node);

const nameOf = (node: Declaration | Member): string => node.name?.getText() ?? 'constructor';

/** The declarations that the index of a module exports, in alphabetical order. */
function exportsOf(module: string): readonly Declaration[] {
  const index = new URL(`../../src/${module}/index.ts`, import.meta.url);
  return parse(index)
    .statements.filter(ts.isExportDeclaration)
    .flatMap(({ moduleSpecifier, exportClause }) => {
      const file = new URL((moduleSpecifier as ts.StringLiteral).text, index);
      const declarations = parse(file).statements.filter(isDeclaration);
      return (exportClause as ts.NamedExports).elements.map(({ name }) => {
        const found = declarations.find((each) => nameOf(each) === name.text);
        if (!found) throw new Error(`${file.pathname} has no class, interface, type or function ${name.text}`);
        return found;
      });
    })
    .sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en'));
}

const link = (name: string): string => `[${code(name)}](#${name.toLowerCase()})`;

function commentOf(node: Declaration | Member): string {
  const text = ts.getTextOfJSDocComment(ts.getJSDocCommentsAndTags(node).filter(ts.isJSDoc).at(-1)?.comment);
  if (!text) throw new Error(`${nameOf(node)} in ${node.getSourceFile().fileName} is public, so it needs a comment`);
  return text.replaceAll(/\s+/g, ' ').replaceAll(/\{@link (\w+) ?\}/g, (_, name: string) => link(name));
}

/** A declaration on one line, without its body. */
function signatureOf(node: Declaration | Member): string {
  const end = 'body' in node && node.body ? (node.body as ts.Node).getStart() : node.end;
  return node
    .getSourceFile()
    .text.slice(node.getStart(), end)
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/(?<=[(<]) |,? (?=[)>])|^(export |abstract |readonly )+|[; ]+$/g, '')
    .replace(/^get (\w+)\(\)/, '$1');
}

const isPublic = (member: Member): boolean =>
  !nameOf(member).startsWith('#') &&
  !(ts.getCombinedModifierFlags(member) & ts.ModifierFlags.NonPublicAccessibilityModifier) &&
  !ts.getJSDocTags(member).some(({ tagName }) => tagName.text === 'internal');

function section(node: Declaration): readonly string[] {
  const head = [`### ${nameOf(node)}`, commentOf(node)];
  if (!('members' in node)) return [...head, fenced('ts', signatureOf(node))];
  const base = node.heritageClauses?.find(({ token }) => token === ts.SyntaxKind.ExtendsKeyword)?.types[0]?.getText();
  // The implementation of an overloaded method follows its public signature.
  const members = [...node.members]
    .filter(isPublic)
    .filter((each, index, all) => index === 0 || nameOf(all[index - 1]!) !== nameOf(each));
  return [
    ...head,
    ...(base === undefined || base === 'Construct' ? [] : [`${code(nameOf(node))} extends ${link(base)}.`]),
    table(
      ['member', 'description'],
      members.map((member) => [code(signatureOf(member)), commentOf(member)]),
    ),
  ];
}
