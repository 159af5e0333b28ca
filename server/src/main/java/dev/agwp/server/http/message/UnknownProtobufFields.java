package dev.agwp.server.http.message;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.util.function.Supplier;

/** Finds the numbers of the unknown fields in a Protobuf message. Reads only the tags and skips the values. */
final class UnknownProtobufFields {
  private UnknownProtobufFields() {}

  /** Reports the unknown fields of a message. Its known fields must already have been parsed successfully. */
  static void report(Descriptor type, byte[] message, UnknownInput.Listener listener) throws IOException {
    report(type, CodedInputStream.newInstance(message), () -> "", listener);
  }

  private static void report(Descriptor type, CodedInputStream message, Supplier<String> path, UnknownInput.Listener listener) throws IOException {
    int[] occurrences = new int[type.getFields().size()];
    for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      FieldDescriptor field = type.findFieldByNumber(number);
      if (field == null) {
        listener.unknownProtobufField(path.get(), number);
        message.skipField(tag);
      } else if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        int index = occurrences[field.getIndex()]++;
        int outerLimit = message.pushLimit(message.readRawVarint32());
        report(field.getMessageType(), message, () -> child(path.get(), field, index), listener);
        message.popLimit(outerLimit);
      } else {
        message.skipField(tag);
      }
    }
  }

  private static String child(String parent, FieldDescriptor field, int index) {
    return (parent.isEmpty() ? "" : parent + ".") + field.getName() + (field.isRepeated() ? "[" + index + "]" : "");
  }
}
