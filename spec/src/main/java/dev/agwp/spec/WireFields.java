package dev.agwp.spec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Counts the fields of a Protobuf message without keeping one: two bytes on the wire can become hundreds once they are parsed. */
final class WireFields {
  private WireFields() {}

  /**
   * At least as many as a parser makes of these bytes: those of inner messages, unknown ones, one for each byte of a packed list, and where a
   * message comes again, a copy of all that it had before.
   */
  static int count(Descriptor type, ByteBuffer bytes) {
    CodedInputStream message = CodedInputStream.newInstance(bytes);
    message.enableAliasing(true);
    long[] merged = new long[type.getFields().size()];
    long fields = 0;
    try {
      for (int tag = message.readTag(); tag != 0 && fields < Integer.MAX_VALUE; tag = message.readTag()) {
        FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        long within = within(field, tag, message);
        if (field != null && !field.isRepeated()) {
          merged[field.getIndex()] += within;
          within = merged[field.getIndex()];
        }
        fields += 1 + within;
      }
    } catch (IOException malformed) {
      // A parser ends here too.
    }
    return (int) Math.min(fields, Integer.MAX_VALUE);
  }

  /** @param field null for an unknown one */
  private static int within(FieldDescriptor field, int tag, CodedInputStream message) throws IOException {
    int wireType = WireFormat.getTagWireType(tag);
    if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
      if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        return count(field.getMessageType(), message.readByteBuffer());
      }
      if (field.isPackable()) {
        return message.readByteBuffer().remaining();
      }
    }
    // What is in a group is counted as it comes.
    if (wireType != WireFormat.WIRETYPE_START_GROUP && wireType != WireFormat.WIRETYPE_END_GROUP) {
      message.skipField(tag);
    }
    return 0;
  }
}
