package org.ackmark.bench.replicas.etcd;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import org.ackmark.wal.store.Bytes;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.apache.ratis.thirdparty.io.grpc.KnownLength;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor;

/**
 * Encodes and decodes the gRPC messages of etcd's {@code KV} service, as defined in {@code
 * rpc.proto} and {@code kv.proto}. Only four fields are needed, so no classes are generated.
 * Stateless.
 */
final class EtcdCodec {
  static final MethodDescriptor<byte[], byte[]> PUT = method("Put");
  static final MethodDescriptor<byte[], byte[]> RANGE = method("Range");

  private static final int REQUEST_KEY = 1;
  private static final int PUT_VALUE = 2;
  private static final int RANGE_ENTRIES = 2;
  private static final int ENTRY_VALUE = 5;

  private EtcdCodec() {}

  private static MethodDescriptor<byte[], byte[]> method(String name) {
    return MethodDescriptor.newBuilder(new Encoded(), new Encoded())
        .setType(MethodDescriptor.MethodType.UNARY)
        .setFullMethodName("etcdserverpb.KV/" + name)
        .build();
  }

  /** Returns a {@code PutRequest}. */
  static byte[] put(Bytes key, Bytes value) {
    byte[] keyBytes = key.toArray();
    byte[] valueBytes = value.toArray();
    int sizeBytes =
        CodedOutputStream.computeByteArraySize(REQUEST_KEY, keyBytes)
            + CodedOutputStream.computeByteArraySize(PUT_VALUE, valueBytes);
    byte[] request = new byte[sizeBytes];
    try {
      CodedOutputStream out = CodedOutputStream.newInstance(request);
      out.writeByteArray(REQUEST_KEY, keyBytes);
      out.writeByteArray(PUT_VALUE, valueBytes);
    } catch (IOException e) {
      throw new IllegalStateException("sizeBytes=" + sizeBytes + " is too small", e);
    }
    return request;
  }

  /** Returns a {@code RangeRequest} for one key, which is linearizable by default. */
  static byte[] range(Bytes key) {
    return UnknownFieldSet.newBuilder()
        .mergeLengthDelimitedField(REQUEST_KEY, ByteString.copyFrom(key.toBuffer()))
        .build()
        .toByteArray();
  }

  /** Returns the value in the {@code RangeResponse} for one key; empty if it has none. */
  static Optional<Bytes> value(byte[] response) throws IOException {
    List<ByteString> entries =
        UnknownFieldSet.parseFrom(response).getField(RANGE_ENTRIES).getLengthDelimitedList();
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    List<ByteString> values = // an empty value is not sent
        UnknownFieldSet.parseFrom(entries.getFirst())
            .getField(ENTRY_VALUE)
            .getLengthDelimitedList();
    return Optional.of(values.isEmpty() ? Bytes.EMPTY : Bytes.of(values.getLast().toByteArray()));
  }

  /** Passes messages on that are already encoded. */
  private static final class Encoded implements MethodDescriptor.Marshaller<byte[]> {
    @Override
    public InputStream stream(byte[] message) {
      return new Sized(message);
    }

    @Override
    public byte[] parse(InputStream stream) {
      try {
        return stream.readNBytes(stream.available()); // gRPC has the whole message by now
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Tells gRPC the length of a message, which saves it a copy. */
  private static final class Sized extends ByteArrayInputStream implements KnownLength {
    Sized(byte[] message) {
      super(message);
    }
  }
}
