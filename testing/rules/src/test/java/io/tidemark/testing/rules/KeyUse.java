package io.tidemark.testing.rules;

import com.sun.source.tree.BlockTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.lang.model.element.Modifier;

/**
 * A place where the product refers to a configuration key, other than to its name.
 *
 * @param key the defining class and constant, separated by a dot
 * @param source the class whose file contains the reference
 * @param call the method that receives the key as an argument; otherwise empty
 * @param at the path and line
 */
record KeyUse(String key, String source, String call, String at) {
    static boolean definesKeys(SourceFile file) {
        return file.name().endsWith("Keys") && file.text().contains("KeyTable.of");
    }

    /** Finds all uses in one source. In a class that defines keys only public static methods count. */
    static List<KeyUse> in(ParsedSource source) {
        Finder finder = new Finder(source);
        finder.scan(source.unit(), null);
        return finder.found;
    }

    private static final class Finder extends TreeScanner<Void, Void> {
        private final ParsedSource source;
        private final String name;
        private final boolean definesKeys;
        private final Map<String, String> imported = new HashMap<>();
        private final List<KeyUse> found = new ArrayList<>();

        Finder(ParsedSource source) {
            this.source = source;
            name = source.file().name();
            definesKeys = definesKeys(source.file());
        }

        @Override
        public Void visitImport(ImportTree tree, Void unused) {
            if (tree.isStatic() && tree.getQualifiedIdentifier() instanceof MemberSelectTree constant
                    && constant.getExpression() instanceof MemberSelectTree owner
                    && owner.getIdentifier().toString().endsWith("Keys"))
                imported.put(constant.getIdentifier().toString(),
                        owner.getIdentifier() + "." + constant.getIdentifier());
            return null;
        }

        @Override
        public Void visitClass(ClassTree tree, Void unused) {
            if (definesKeys)
                tree.getMembers().stream().filter(VariableTree.class::isInstance)
                        .map(VariableTree.class::cast)
                        .forEach(
                                each -> imported.put(each.getName().toString(), name + "." + each.getName()));
            return super.visitClass(tree, null);
        }

        @Override
        public Void visitVariable(VariableTree tree, Void unused) {
            boolean isDefinition = definesKeys && tree.getModifiers().getFlags().contains(Modifier.STATIC);
            return isDefinition ? null : super.visitVariable(tree, null);
        }

        @Override
        public Void visitBlock(BlockTree tree, Void unused) {
            return definesKeys && tree.isStatic() ? null : super.visitBlock(tree, null);
        }

        @Override
        public Void visitMethod(MethodTree tree, Void unused) {
            boolean isCounted = !definesKeys
                    || tree.getModifiers().getFlags().containsAll(List.of(Modifier.PUBLIC, Modifier.STATIC));
            return isCounted ? super.visitMethod(tree, null) : null;
        }

        @Override
        public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
            scan(tree.getMethodSelect(), null);
            for (ExpressionTree argument : tree.getArguments()) {
                if (key(argument).isEmpty())
                    scan(argument, null);
                else
                    add(argument, lastName(tree.getMethodSelect()));
            }
            return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree tree, Void unused) {
            boolean isForItsName = tree.getIdentifier().contentEquals("name")
                    && !key(tree.getExpression()).isEmpty();
            if (isForItsName)
                return null;
            if (key(tree).isEmpty())
                return super.visitMemberSelect(tree, null);
            add(tree, "");
            return null;
        }

        @Override
        public Void visitIdentifier(IdentifierTree tree, Void unused) {
            if (!key(tree).isEmpty())
                add(tree, "");
            return null;
        }

        private void add(Tree tree, String call) {
            found.add(new KeyUse(key(tree), name, call, source.at(tree)));
        }

        /** Returns the key that the expression refers to, judged by its spelling; otherwise empty. */
        private String key(Tree tree) {
            return switch (tree) {
                case IdentifierTree identifier -> imported.getOrDefault(identifier.getName().toString(), "");
                case MemberSelectTree select when lastName(select.getExpression()).endsWith("Keys") ->
                    lastName(select.getExpression()) + "." + select.getIdentifier();
                default -> "";
            };
        }

        private static String lastName(Tree tree) {
            return switch (tree) {
                case IdentifierTree identifier -> identifier.getName().toString();
                case MemberSelectTree select -> select.getIdentifier().toString();
                default -> "";
            };
        }
    }
}
