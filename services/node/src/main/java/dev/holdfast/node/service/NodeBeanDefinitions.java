package dev.holdfast.node.service;

import io.micronaut.context.BeanDefinitionsProvider;
import io.micronaut.core.io.service.MicronautMetaServiceLoaderUtils;
import io.micronaut.inject.BeanDefinitionReference;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;

/** The beans of Micronaut and of the node. The console's are on the same class path, and are not even loaded. */
public final class NodeBeanDefinitions implements BeanDefinitionsProvider {

    @Override
    public List<BeanDefinitionReference<?>> provide(ClassLoader loader) {
        try {
            return MicronautMetaServiceLoaderUtils.findMicronautMetaServiceEntries(
                            loader, BeanDefinitionReference.class.getName())
                    .parallelStream()
                    .filter(name -> name.startsWith("io.micronaut.") || name.startsWith("dev.holdfast.node."))
                    .flatMap(name -> load(name, loader))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Empty for a bean of Micronaut whose optional library is missing. */
    private static Stream<BeanDefinitionReference<?>> load(String name, ClassLoader loader) {
        try {
            Object definition =
                    Class.forName(name, false, loader).getConstructor().newInstance();
            return definition instanceof BeanDefinitionReference<?> bean && bean.isPresent()
                    ? Stream.of(bean)
                    : Stream.empty();
        } catch (ReflectiveOperationException | NoClassDefFoundError missing) {
            if (name.startsWith("io.micronaut.")) {
                return Stream.empty();
            }
            throw new IllegalStateException(name + " cannot be loaded", missing);
        }
    }
}
