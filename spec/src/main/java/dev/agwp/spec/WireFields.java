package dev.agwp.spec;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.IOException;

/** Counts the fields of a Protobuf message without keeping one: two bytes on the wire can become hundreds once they are parsed. */
final class WireFields {
  private WireFields() {}

  /** At least as many as a parser makes of these bytes: those of inner messages, unknown ones, and one for each byte of a packed list. */
  static int count(Descriptor type, CodedInputStream message) {
    int fields = 0;
    try {
      for (int tag = message.readTag(); tag != 0; tag = message.readTag()) {
        fields += 1 + within(type.findFieldByNumber(WireFormat.getTagFieldNumber(tag)), tag, message);
      }
      return fields;
    } catch (IOException malformed) {
      // A parser ends here too.
      return fields;
    }
  }

  /** @param field null for an unknown one */
  private static int within(FieldDescriptor field, int tag, CodedInputStream message) throws IOException {
    int wireType = WireFormat.getTagWireType(tag);
    if (field != null && wireType == WireFormat.WIRETYPE_LENGTH_DELIMITED) {
      if (field.getType() == FieldDescriptor.Type.MESSAGE) {
        return count(field.getMessageType(), CodedInputStream.newInstance(message.readByteArray()));
      }
      if (field.isPackable()) {
        return message.readByteArray().length;
      }
    }
    // What is in a group is counted as it comes.
    if (wireType != WireFormat.WIRETYPE_START_GROUP && wireType != WireFormat.WIRETYPE_END_GROUP) {
      message.skipField(tag);
    }
    return 0;
  }
}
