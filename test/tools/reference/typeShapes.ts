/** Evaluates declared types far enough to list their fields: `extends`, `Pick`, `Omit`, intersections and lookups. */
import type { ESTree } from 'rolldown/utils';
import { type Declaration, type Module, nameOf } from './declarations.ts';

export type TypeShape =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'named'; readonly declaration: Declaration; readonly typeArguments: readonly TypeShape[] }
  | { readonly kind: 'list' | 'record'; readonly of: TypeShape }
  | { readonly kind: 'union' | 'tuple'; readonly parts: readonly TypeShape[] }
  | { readonly kind: 'object'; readonly fields: readonly Field[] };

export interface Field {
  readonly name: string;
  readonly isOptional: boolean;
  readonly comment: string;
  /** The source text of the field's type, or of a method's parameters and return type. */
  readonly written: string;
  readonly isMethod: boolean;
  /** Returns the field's evaluated type. It is lazy because types can be recursive. */
  readonly shape: () => TypeShape;
}

const UNKNOWN: TypeShape = { kind: 'text', text: 'unknown' };

const union = (parts: readonly TypeShape[]): TypeShape => {
  const flat = parts.flatMap((part) => (part.kind === 'union' ? part.parts : [part]));
  return flat.length === 1 ? (flat[0] ?? UNKNOWN) : { kind: 'union', parts: flat };
};

/** Builds an object type. A later field replaces an earlier one of the same name, and inherits a missing comment. */
const object = (fields: readonly Field[]): TypeShape => {
  const byName = new Map<string, Field>();
  for (const field of fields)
    byName.set(field.name, { ...field, comment: field.comment || (byName.get(field.name)?.comment ?? '') });
  return { kind: 'object', fields: [...byName.values()] };
};

/** Replaces the type parameters in a type with the types in `values`. */
const substituted = (shape: TypeShape, values: ReadonlyMap<string, TypeShape | undefined>): TypeShape => {
  const inner = (part: TypeShape): TypeShape => substituted(part, values);
  if (shape.kind === 'text') return values.get(shape.text) ?? shape;
  if (shape.kind === 'named') return { ...shape, typeArguments: shape.typeArguments.map(inner) };
  if (shape.kind === 'object')
    return object(shape.fields.map((field) => ({ ...field, shape: () => inner(field.shape()) })));
  return 'of' in shape ? { ...shape, of: inner(shape.of) } : { ...shape, parts: shape.parts.map(inner) };
};

/** Returns the members of a union, with type names resolved to their definitions. */
export const alternativesOf = (shape: TypeShape): readonly TypeShape[] => {
  if (shape.kind === 'named') {
    const { node } = shape.declaration;
    const parameters = ('typeParameters' in node ? node.typeParameters?.params : undefined) ?? [];
    const values = new Map(parameters.map(({ name }, index) => [name.name, shape.typeArguments[index]]));
    return alternativesOf(substituted(definitionOf(shape.declaration), values));
  }
  return shape.kind === 'union' ? shape.parts.flatMap(alternativesOf) : [shape];
};

/** Returns the fields of a type. For a union, returns the fields of all its members. */
export const fieldsOf = (shape: TypeShape): readonly Field[] =>
  alternativesOf(shape).flatMap((one) => (one.kind === 'object' ? one.fields : []));

const keysIn = (shape: TypeShape): readonly string[] =>
  alternativesOf(shape).flatMap((one) => (one.kind === 'text' ? (/^'(.*)'$/.exec(one.text)?.slice(1) ?? []) : []));

/** Evaluates a `Record` or mapped type. If all keys are string literals, the result is an object with those fields. */
const record = (keys: TypeShape, of: TypeShape, isOptional: boolean): TypeShape =>
  keysIn(keys).length < alternativesOf(keys).length
    ? { kind: 'record', of }
    : object(
        keysIn(keys).map((name) => ({ name, isOptional, comment: '', written: '', isMethod: false, shape: () => of })),
      );

const membersOf = (members: readonly (ESTree.TSSignature | ESTree.ClassElement)[], module: Module): readonly Field[] =>
  members.flatMap((member): readonly Field[] => {
    if (!('key' in member) || nameOf(member.key) === '') return [];
    if ('accessibility' in member && (member.accessibility ?? 'public') !== 'public') return [];
    if (module.textOf(member).endsWith('?: never')) return [];
    if (('kind' in member && member.kind === 'set') || ('static' in member && member.static)) return [];
    const getter = member.type === 'MethodDefinition' && member.kind === 'get' ? member.value.returnType : null;
    const type = ('typeAnnotation' in member ? member.typeAnnotation : getter)?.typeAnnotation;
    const rest = module.textOf({ start: member.key.end, end: member.end }).replace(/^\?/, '');
    return [
      {
        name: nameOf(member.key),
        isOptional: member.optional === true,
        comment: module.commentOf(member),
        written: type === undefined ? rest.replace(/^ = /, '') : module.textOf(type),
        isMethod: type === undefined && /^[(<]/.test(rest),
        shape: () => (type === undefined ? UNKNOWN : shapeOf(type, module)),
      },
    ];
  });

/** Returns the type that a declaration defines, or the type of a constant. */
export const definitionOf = ({ node, module }: Declaration): TypeShape => {
  switch (node.type) {
    case 'TSTypeAliasDeclaration':
      return shapeOf(node.typeAnnotation, module);
    case 'TSInterfaceDeclaration':
      return object([
        ...node.extends.flatMap((base) => fieldsOf(reference(base, nameOf(base.expression), module))),
        ...membersOf(node.body.body, module),
      ]);
    case 'ClassDeclaration':
      return object([
        // The base of an interactive run is not exported, so its members are listed with that class.
        ...(node.superClass !== null && nameOf(node.superClass) === 'DrivenRun'
          ? fieldsOf(reference(node.superClass as never, 'DrivenRun', module))
          : []),
        ...membersOf(node.body.body, module),
      ]);
    case 'VariableDeclarator': {
      const type = typeOfConstant(node);
      return type === undefined ? UNKNOWN : shapeOf(type, module);
    }
    default:
      return UNKNOWN;
  }
};

export const typeOfConstant = ({ id }: ESTree.VariableDeclarator): ESTree.TSType | undefined =>
  (id as { readonly typeAnnotation?: ESTree.TSTypeAnnotation | null }).typeAnnotation?.typeAnnotation;

const reference = (
  node: ESTree.TSTypeReference | ESTree.TSInterfaceHeritage,
  name: string,
  module: Module,
): TypeShape => {
  const declaration = module.find(name);
  const typeArguments = node.typeArguments?.params.map((one) => shapeOf(one, module)) ?? [];
  if (declaration !== undefined) return { kind: 'named', declaration, typeArguments };
  const [first = UNKNOWN, second = UNKNOWN] = typeArguments;
  const changed = (change: (fields: readonly Field[]) => readonly Field[]): TypeShape =>
    union(alternativesOf(first).map((one) => object(change(fieldsOf(one)))));
  switch (name) {
    case 'Readonly':
      return first;
    case 'NonNullable':
      return first.kind === 'union'
        ? union(first.parts.filter((one) => one.kind !== 'text' || !/^(?:null|undefined)$/.test(one.text)))
        : first;
    case 'Exclude':
    case 'Extract':
      return keysIn(first).length === 0
        ? first
        : union(
            alternativesOf(first).filter(
              (one) => keysIn(one).some((key) => keysIn(second).includes(key)) === (name === 'Extract'),
            ),
          );
    case 'Record':
      return record(first, second, false);
    case 'Partial':
    case 'Required':
      return first.kind === 'record'
        ? first
        : changed((fields) => fields.map((field) => ({ ...field, isOptional: name === 'Partial' })));
    case 'Pick':
    case 'Omit':
      return changed((fields) => fields.filter((field) => keysIn(second).includes(field.name) === (name === 'Pick')));
    default:
      return { kind: 'text', text: module.textOf(node) };
  }
};

/** Evaluates an indexed access type: `Type['field']` or `Type[number]`. */
const lookUp = (container: TypeShape, index: TypeShape): readonly TypeShape[] =>
  alternativesOf(container).flatMap((one) => {
    if (one.kind === 'list' || one.kind === 'record') return [one.of];
    if (one.kind === 'tuple') return one.parts;
    return fieldsOf(one).flatMap(({ name, shape }) => (keysIn(index).includes(name) ? [shape()] : []));
  });

/** Evaluates an intersection, distributed over unions: `A & (B | C)` is `A & B | A & C`. */
const intersection = (left: TypeShape, right: TypeShape): TypeShape =>
  union(
    alternativesOf(left).flatMap((one) =>
      alternativesOf(right).map((other) =>
        one.kind === 'object' && other.kind === 'object' ? object([...one.fields, ...other.fields]) : one,
      ),
    ),
  );

/** Evaluates a type node. A type that cannot be evaluated is kept as source text. */
export const shapeOf = (node: ESTree.Node, module: Module): TypeShape => {
  const inner = (other: ESTree.Node): TypeShape => shapeOf(other, module);
  const written: TypeShape = { kind: 'text', text: module.textOf(node) };
  const anyOf = (parts: readonly TypeShape[]): TypeShape => (parts.length === 0 ? written : union(parts));
  switch (node.type) {
    case 'TSTypeLiteral': {
      const index = node.members.find((member) => member.type === 'TSIndexSignature');
      return index === undefined
        ? object(membersOf(node.members, module))
        : { kind: 'record', of: inner(index.typeAnnotation.typeAnnotation) };
    }
    case 'TSMappedType':
      return record(
        inner(node.constraint),
        node.typeAnnotation === null ? UNKNOWN : inner(node.typeAnnotation),
        Boolean(node.optional),
      );
    case 'TSArrayType':
      return { kind: 'list', of: inner(node.elementType) };
    case 'TSTupleType':
      return { kind: 'tuple', parts: node.elementTypes.map(inner) };
    case 'TSNamedTupleMember':
      return inner(node.elementType);
    case 'TSRestType':
    case 'TSParenthesizedType':
      return inner(node.typeAnnotation);
    case 'TSTypeOperator':
      return node.operator === 'keyof'
        ? anyOf(fieldsOf(inner(node.typeAnnotation)).map(({ name }) => ({ kind: 'text', text: `'${name}'` })))
        : inner(node.typeAnnotation);
    case 'TSUnionType':
      return union(node.types.map(inner));
    case 'TSIntersectionType':
      return node.types.map(inner).reduce(intersection);
    case 'TSIndexedAccessType':
      return anyOf(lookUp(inner(node.objectType), inner(node.indexType)));
    case 'TSTypeQuery': {
      const declaration = module.find(nameOf(node.exprName));
      const shape = declaration === undefined ? UNKNOWN : definitionOf(declaration);
      return shape === UNKNOWN ? written : shape;
    }
    case 'TSTypeReference':
      return reference(node, nameOf(node.typeName), module);
    default:
      return written;
  }
};
