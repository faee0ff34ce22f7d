import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.security.ProtectionDomain;
import java.text.SimpleDateFormat;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;

/**
 * A Java agent that ends the JVM when a write to ZooKeeper's transaction log fails, so that the init system restarts the server.
 *
 * ZooKeeper 3.4.14, 3.8.0, 3.9.7 and 3.10.0 keep running instead. They rejoin the ensemble, and append to a log that can't be
 * replayed beyond the failed write, so their next start loses every later write (ZOOKEEPER-4882). A restarted server discards the
 * incomplete record, and begins a new log file.
 *
 * As FileTxnLog is loaded, each of its writing methods gets the equivalent of this handler:
 *
 *     try { ... } catch (Throwable error) { ExitOnLogError.exit(error, this); }
 *
 * The format is in chapter 4 of the Java Virtual Machine Specification. This is one class, and uses only the library of Java 6.
 * Run `npm run generate` after a change.
 */
public final class ExitOnLogError implements ClassFileTransformer, Runnable {
    private static final String LOG_CLASS = "org/apache/zookeeper/server/persistence/FileTxnLog";
    private static final List<String> WRITING_METHODS = Arrays.asList("append", "commit", "rollLog");
    private static final int LOG_HEADER_BYTES = 16;
    /** EX_IOERR, which ZooKeeper doesn't use, and which is a failure to every init system. */
    private static final int EXIT_STATUS = 74;

    private String message;

    // The class file's constant pool: its strings by index, and the indexes of the added entries.
    private String[] strings;
    private int thisClass;
    private int throwableClass;
    private int exitMethod;
    private int stackMapName;

    public static void premain(String arguments, Instrumentation instrumentation) {
        instrumentation.addTransformer(new ExitOnLogError());
    }

    /** The caller holds the lock of the log, so no other thread can write to it meanwhile. */
    public static void exit(Throwable error, Object log) throws Exception {
        try {
            ExitOnLogError printer = new ExitOnLogError();
            printer.message = errorLine("exiting after a failed write to the transaction log: " + error);
            // Printing blocks if nothing reads the pipe.
            Thread thread = new Thread(printer);
            thread.start();
            try {
                deleteIfHeaderIsMissing(log);
            } finally {
                thread.join(1000);
            }
        } finally {
            Runtime.getRuntime().halt(EXIT_STATUS);
        }
    }

    @Override
    public void run() {
        System.err.println(message);
    }

    /** A full disk leaves a new log file empty. It has no transactions, but 3.4.14 and 3.8.0 can't start while it exists. */
    private static void deleteIfHeaderIsMissing(Object log) throws Exception {
        Field field = log.getClass().getDeclaredField("logFileWrite");
        field.setAccessible(true);
        File file = (File) field.get(log);
        if (file == null || !file.isFile()) return;
        // Unlike File.length, this throws if the size is unknown.
        RandomAccessFile opened = new RandomAccessFile(file, "r");
        if (opened.length() < LOG_HEADER_BYTES) file.delete();
    }

    /** In the layout of the generated logging configuration. */
    private static String errorLine(String text) {
        String time = new SimpleDateFormat("yyyy-MM-dd HH:mm:ss,SSS", Locale.ROOT).format(new Date());
        return time + " [" + Thread.currentThread().getName() + "] ERROR mesosc: " + text;
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] classFile) {
        if (!LOG_CLASS.equals(name)) return null;
        try {
            return new ExitOnLogError().rewriteClass(input(classFile));
        } catch (Exception error) {
            System.err.println(errorLine("this server won't exit after a failed write to the transaction log: " + error));
            return null;
        }
    }

    private byte[] rewriteClass(DataInputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        copy(in, out, 8); // The magic number and the version.
        extendConstantPool(in, out);
        copy(in, out, 2); // The flags.
        thisClass = copyShort(in, out);
        copy(in, out, 2); // The superclass.
        copy(in, out, 2 * copyShort(in, out)); // The interfaces.
        rewriteMembers(in, out); // The fields.
        if (rewriteMembers(in, out) < WRITING_METHODS.size()) throw new IOException("FileTxnLog lacks one of " + WRITING_METHODS);
        copy(in, out, in.available());
        return bytes.toByteArray();
    }

    private void extendConstantPool(DataInputStream in, DataOutputStream out) throws IOException {
        int count = in.readUnsignedShort();
        strings = new String[count];
        out.writeShort(count + 9);
        for (int index = 1; index < count; index++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            switch (tag) {
                case 1: // Utf8
                    strings[index] = in.readUTF();
                    out.writeUTF(strings[index]);
                    break;
                case 7: case 8: case 16: // Class, String, MethodType
                    copy(in, out, 2);
                    break;
                case 15: // MethodHandle
                    copy(in, out, 3);
                    break;
                case 3: case 4: case 9: case 10: case 11: case 12: case 17: case 18: // Integer, Float, and pairs of indexes
                    copy(in, out, 4);
                    break;
                case 5: case 6: // Long and Double, which take two indexes
                    copy(in, out, 8);
                    index++;
                    break;
                default:
                    throw new IOException("FileTxnLog has a constant of the unknown type " + tag);
            }
        }
        String[] added = {"StackMapTable", "java/lang/Throwable", "ExitOnLogError", "exit", "(Ljava/lang/Throwable;Ljava/lang/Object;)V"};
        for (String string : added) {
            out.writeByte(1);
            out.writeUTF(string);
        }
        writeTagged(out, 7, count + 1); // count + 5: the class Throwable
        writeTagged(out, 7, count + 2); // count + 6: the class ExitOnLogError
        writeTagged(out, 12, count + 3, count + 4); // count + 7: the name and the type of `exit`
        writeTagged(out, 10, count + 6, count + 7); // count + 8: that method
        stackMapName = count;
        throwableClass = count + 5;
        exitMethod = count + 8;
    }

    /** Fields and methods have the same format. Returns the number of methods that got the handler. */
    private int rewriteMembers(DataInputStream in, DataOutputStream out) throws IOException {
        int rewritten = 0;
        for (int members = copyShort(in, out); members > 0; members--) {
            boolean isStatic = Modifier.isStatic(copyShort(in, out));
            boolean isWriting = WRITING_METHODS.contains(strings[copyShort(in, out)]) && !isStatic;
            copy(in, out, 2); // The type.
            for (int attributes = copyShort(in, out); attributes > 0; attributes--) {
                boolean isCode = strings[copyShort(in, out)].equals("Code");
                byte[] content = read(in, in.readInt());
                if (isWriting && isCode) {
                    content = withHandler(input(content));
                    rewritten++;
                }
                writeSized(out, content);
            }
        }
        return rewritten;
    }

    /** The handler follows the method's code, so all existing offsets stay valid. */
    private byte[] withHandler(DataInputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeShort(Math.max(in.readUnsignedShort(), 3)); // The size of the stack.
        copy(in, out, 2); // The number of locals.

        int end = in.readInt();
        out.writeInt(end + 6);
        copy(in, out, end);
        out.writeByte(0x59); // dup
        out.writeByte(0x2a); // aload_0
        writeTagged(out, 0xb8, exitMethod); // invokestatic
        out.writeByte(0xbf); // athrow

        // The method's own handlers take precedence, because they come first.
        int handlers = in.readUnsignedShort();
        out.writeShort(handlers + 1);
        copy(in, out, 8 * handlers);
        for (int value : new int[] {0, end, end, throwableClass}) out.writeShort(value);

        ByteArrayOutputStream otherBytes = new ByteArrayOutputStream();
        DataOutputStream others = new DataOutputStream(otherBytes);
        int otherCount = 0;
        byte[] frames = {0, 0};
        for (int attributes = in.readUnsignedShort(); attributes > 0; attributes--) {
            int name = in.readUnsignedShort();
            byte[] content = read(in, in.readInt());
            if (strings[name].equals("StackMapTable")) {
                frames = content;
            } else {
                others.writeShort(name);
                writeSized(others, content);
                otherCount++;
            }
        }
        out.writeShort(otherCount + 1);
        otherBytes.writeTo(out);
        out.writeShort(stackMapName);
        writeSized(out, withFrame(frames, end));
        return bytes.toByteArray();
    }

    /** The verifier requires the types at the handler's offset: `this` in the locals, and a Throwable on the stack. */
    private byte[] withFrame(byte[] frames, int offset) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        DataInputStream in = input(frames);
        out.writeShort(in.readUnsignedShort() + 1);
        copy(in, out, in.available());
        writeTagged(out, 255, offset - lastFrameOffset(input(frames)) - 1); // full_frame
        for (int type : new int[] {thisClass, throwableClass}) {
            out.writeShort(1);
            writeTagged(out, 7, type);
        }
        return bytes.toByteArray();
    }

    /** Each frame has only its distance from the previous one. Returns -1 if there are no frames. */
    private static int lastFrameOffset(DataInputStream in) throws IOException {
        int offset = -1;
        for (int frames = in.readUnsignedShort(); frames > 0; frames--) {
            int kind = in.readUnsignedByte();
            offset += 1 + (kind < 128 ? kind % 64 : in.readUnsignedShort());
            if (kind == 255) { // full_frame
                skipTypes(in, in.readUnsignedShort());
                skipTypes(in, in.readUnsignedShort());
            } else if (kind > 251) { // append_frame
                skipTypes(in, kind - 251);
            } else if (kind == 247 || (kind >= 64 && kind < 128)) { // same_locals_1_stack_item_frame
                skipTypes(in, 1);
            }
        }
        return offset;
    }

    /** The types Object (7) and Uninitialized (8) have an operand. */
    private static void skipTypes(DataInputStream in, int count) throws IOException {
        for (int index = 0; index < count; index++) {
            if (in.readUnsignedByte() >= 7) in.readShort();
        }
    }

    private static DataInputStream input(byte[] bytes) {
        return new DataInputStream(new ByteArrayInputStream(bytes));
    }

    private static byte[] read(DataInputStream in, int length) throws IOException {
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    private static void copy(DataInputStream in, DataOutputStream out, int length) throws IOException {
        out.write(read(in, length));
    }

    private static int copyShort(DataInputStream in, DataOutputStream out) throws IOException {
        int value = in.readUnsignedShort();
        out.writeShort(value);
        return value;
    }

    private static void writeTagged(DataOutputStream out, int tag, int... shorts) throws IOException {
        out.writeByte(tag);
        for (int value : shorts) out.writeShort(value);
    }

    private static void writeSized(DataOutputStream out, byte[] content) throws IOException {
        out.writeInt(content.length);
        out.write(content);
    }
}
