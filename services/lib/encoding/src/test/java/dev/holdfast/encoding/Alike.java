package dev.holdfast.encoding;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Compares records by all that they hold, arrays too. AssertJ does that alone as well, a hundred times slower. */
final class Alike {

    private static final ClassValue<Method[]> ACCESSORS = new ClassValue<>() {
        @Override
        protected Method[] computeValue(Class<?> type) {
            return Arrays.stream(type.getRecordComponents()).map(RecordComponent::getAccessor).toArray(Method[]::new);
        }
    };

    private Alike() {}

    static void assertAlike(Object one, Object other, String what, Object... arguments) {
        if (!alike(one, other)) {
            assertThat(one).as(what, arguments).usingRecursiveComparison().isEqualTo(other);
        }
    }

    /** False if in doubt. */
    private static boolean alike(Object one, Object other) {
        if (one instanceof Record && other != null && one.getClass() == other.getClass()) {
            for (Method accessor : ACCESSORS.get(one.getClass())) {
                if (!alike(valueOf(accessor, one), valueOf(accessor, other))) {
                    return false;
                }
            }
            return true;
        }
        if (one instanceof List<?> ones && other instanceof List<?> others && ones.size() == others.size()) {
            for (int i = 0; i < ones.size(); i++) {
                if (!alike(ones.get(i), others.get(i))) {
                    return false;
                }
            }
            return true;
        }
        if (one instanceof Map<?, ?> ones && other instanceof Map<?, ?> others && ones.size() == others.size()) {
            return ones.entrySet().stream().allMatch(
                    entry -> others.containsKey(entry.getKey()) && alike(entry.getValue(), others.get(entry.getKey())));
        }
        return Objects.deepEquals(one, other);
    }

    private static Object valueOf(Method accessor, Object record) {
        try {
            return accessor.invoke(record);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
