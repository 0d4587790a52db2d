package io.tidemark.sim;

import java.io.IOException;
import java.io.InputStream;
import java.lang.annotation.Annotation;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Runs a test without parameters on copies of our classes and of the persistent collections, whose methods count their
 * calls for {@link LevelCost}. The count is the same on every machine. It lacks work that stays within the JDK, such as
 * the copy of an array.
 */
final class CountedCalls implements InvocationInterceptor {
    private static final ClassLoader COPIES = new CountingLoader();

    @Override
    public void interceptTestMethod(Invocation<@Nullable Void> original,
            ReflectiveInvocationContext<Method> test,
            ExtensionContext context) throws ReflectiveOperationException {
        original.skip();
        Class<?> copy = Class.forName(test.getTargetClass().getName(), true, COPIES);
        ClassLoader ofServices = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(COPIES);
        try {
            Object instance = ReflectionSupport.newInstance(copy);
            invokeAll(BeforeEach.class, instance);
            ReflectionSupport.invokeMethod(copy.getDeclaredMethod(test.getExecutable().getName()), instance);
            invokeAll(AfterEach.class, instance);
        } finally {
            Thread.currentThread().setContextClassLoader(ofServices);
        }
    }

    private static void invokeAll(Class<? extends Annotation> annotation, Object instance) {
        AnnotationSupport
                .findAnnotatedMethods(instance.getClass(), annotation, HierarchyTraversalMode.TOP_DOWN)
                .forEach(each -> ReflectionSupport.invokeMethod(each, instance));
    }

    private static final class CountingLoader extends ClassLoader implements CodeTransform {
        private final ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption
                .of(ClassHierarchyResolver.ofResourceParsing(getParent()).cached()));

        CountingLoader() {
            super(CountedCalls.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            boolean isCopied = name.startsWith("io.tidemark.") || name.startsWith("org.pcollections.");
            if (!isCopied || name.equals(LevelCost.class.getName()))
                return super.loadClass(name, resolve);
            Class<?> known = findLoadedClass(name);
            return known == null ? define(name) : known;
        }

        private Class<?> define(String name) throws ClassNotFoundException {
            try (InputStream original = getResourceAsStream(name.replace('.', '/') + ".class")) {
                if (original == null)
                    throw new ClassNotFoundException(name);
                byte[] copy = files.transformClass(files.parse(original.readAllBytes()),
                        ClassTransform.transformingMethodBodies(this));
                return defineClass(name, copy, 0, copy.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }

        @Override
        public void atStart(CodeBuilder code) {
            code.invokestatic(ClassDesc.of(LevelCost.class.getName()), "countCall", ConstantDescs.MTD_void);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
        }
    }
}
