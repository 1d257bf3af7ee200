package dev.holdfast.core.builder;

import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Array;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The values of a record that is being made. The record checks them in {@link #build}.
 *
 * @param <R> the record
 */
public final class RecordBuilder<R extends Record> {

    /** One entry for each record class. */
    private static final Map<Class<?>, Shape> SHAPES = new ConcurrentHashMap<>();

    /** One entry for each place in the source that names a component. */
    private static final Map<Class<?>, String> NAMES = new ConcurrentHashMap<>();

    private final Class<R> type;
    private final Shape shape;
    private final Object[] values;

    private RecordBuilder(Class<R> type) {
        this.type = type;
        this.shape = SHAPES.computeIfAbsent(type, Shape::of);
        this.values = shape.empty().clone();
    }

    /** One in which lists and maps are empty, numbers are 0, flags are false, and everything else is null. */
    public static <R extends Record> RecordBuilder<R> of(Class<R> type) {
        return new RecordBuilder<>(type);
    }

    /** One that holds all values of that record. */
    @SuppressWarnings("unchecked")
    public static <R extends Record> RecordBuilder<R> from(R record) {
        RecordBuilder<R> builder = new RecordBuilder<>((Class<R>) record.getClass());
        List<RecordComponent> components = builder.components();
        Arrays.setAll(
                builder.values,
                at -> call(() -> components.get(at).getAccessor().invoke(record)));
        return builder;
    }

    /** Sets a component. */
    public <V> RecordBuilder<R> set(Component<R, V> component, V value) {
        return set(NAMES.computeIfAbsent(component.getClass(), _ -> nameOf(component)), value);
    }

    /** Sets a component by its name, for code that walks {@link #components}. */
    public RecordBuilder<R> set(String component, Object value) {
        values[indexOf(component)] = value;
        return this;
    }

    /** What a component is so far. */
    public Object get(String component) {
        return values[indexOf(component)];
    }

    /** The record's components, in their order. */
    public List<RecordComponent> components() {
        return shape.components();
    }

    /** The record; throws what its constructor throws. */
    public R build() {
        return type.cast(call(() -> shape.constructor().newInstance(values)));
    }

    private int indexOf(String component) {
        int index = shape.names().indexOf(component);
        if (index < 0) {
            throw new IllegalStateException(type.getSimpleName() + " has no component " + component);
        }
        return index;
    }

    private static String nameOf(Component<?, ?> component) {
        return call(() -> {
            Method describe = component.getClass().getDeclaredMethod("writeReplace");
            describe.setAccessible(true);
            return ((SerializedLambda) describe.invoke(component)).getImplMethodName();
        });
    }

    private static <T> T call(Reflective<T> reflective) {
        try {
            return reflective.call();
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause() instanceof RuntimeException refusal ? refusal : new IllegalStateException(thrown);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private interface Reflective<T> {
        T call() throws ReflectiveOperationException;
    }

    private record Shape(
            List<RecordComponent> components, List<String> names, Object[] empty, Constructor<?> constructor) {

        static Shape of(Class<?> type) {
            List<RecordComponent> components = List.of(type.getRecordComponents());
            Class<?>[] types = components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new);
            return new Shape(
                    components,
                    components.stream().map(RecordComponent::getName).toList(),
                    Arrays.stream(types).map(Shape::empty).toArray(),
                    call(() -> type.getConstructor(types)));
        }

        private static Object empty(Class<?> type) {
            if (type == List.class) {
                return List.of();
            }
            return type == Map.class ? Map.of() : Array.get(Array.newInstance(type, 1), 0);
        }
    }
}
