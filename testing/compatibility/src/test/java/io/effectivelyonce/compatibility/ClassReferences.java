package io.effectivelyonce.compatibility;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/** Reads which classes and members a class file refers to. */
final class ClassReferences {
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private final ClassReader file;
    private final char[] buffer;

    private ClassReferences(byte[] file) {
        this.file = new ClassReader(file);
        this.buffer = new char[this.file.getMaxStringLength()];
    }

    /**
     * A reference to a class, or to a member of it if {@code name} isn't empty. {@code descriptor} has the format of
     * class files.
     */
    record Reference(String type, String name, String descriptor) {
        boolean isMember() {
            return !name.isEmpty();
        }

        boolean isMethod() {
            return descriptor.startsWith("(");
        }

        @Override
        public String toString() {
            return isMember() ? type + "." + name + descriptor : type;
        }
    }

    /** All classes and members in the constant pool of a class file. */
    static List<Reference> of(byte[] file) {
        return new ClassReferences(file).read();
    }

    private List<Reference> read() {
        List<Reference> found = new ArrayList<>();
        for (int i = 1; i < file.getItemCount(); i++) {
            int at = file.getItem(i);
            // long and double constants take two entries, the second of which is empty
            if (at > 0) {
                switch (file.readByte(at - 1)) {
                    case CLASS -> found.add(new Reference(element(file.readUTF8(at, buffer)), "", ""));
                    case FIELD, METHOD, INTERFACE_METHOD -> found.add(member(at));
                    default -> {}
                }
            }
        }
        return found;
    }

    private Reference member(int at) {
        int nameAndType = file.getItem(file.readUnsignedShort(at + 2));
        return new Reference(
                element(file.readClass(at, buffer)),
                file.readUTF8(nameAndType, buffer),
                file.readUTF8(nameAndType + 2, buffer));
    }

    /** The class, or the element type of an array. */
    private static String element(String internal) {
        Type type = Type.getObjectType(internal);
        while (type.getSort() == Type.ARRAY) {
            type = type.getElementType();
        }
        return type.getClassName();
    }
}
