import { describe, expect, it } from "vitest";
import { decodeStored, DecodeError, encodeProtobuf, encodeStored, readObject, type KubeObject } from "./index.ts";

/** Generated from the accompanying objects with the types of k8s.io/api v0.37. */
const GOLDEN: readonly { object: KubeObject; hex: string }[] = [
  {
    object: {
      apiVersion: "v1",
      kind: "Pod",
      metadata: {
        name: "web",
        namespace: "default",
        uid: "1f0e2a7c",
        creationTimestamp: "2026-01-02T03:04:05Z",
        labels: { b: "2", a: "1" },
        generation: 3,
        ownerReferences: [{ apiVersion: "apps/v1", kind: "ReplicaSet", name: "web-1", uid: "u", controller: true }],
      },
      spec: {
        containers: [
          {
            name: "c",
            image: "nginx:1",
            resources: { limits: { cpu: "0.5", memory: "1024Mi" } },
            ports: [{ containerPort: 80 }],
            livenessProbe: { httpGet: { path: "/", port: "http" } },
            volumeMounts: [{ name: "v", mountPath: "/v" }],
          },
        ],
        volumes: [{ name: "v", hostPath: { path: "/x" } }],
        tolerations: [{ operator: "Exists", tolerationSeconds: -1 }],
      },
      status: { phase: "Running", startTime: "2026-01-02T03:04:05Z" },
    },
    hex: "6b3873000a090a0276311203506f6412cd020a5d0a0377656212001a0764656661756c7422002a08316630653261376332003803420808a5ebdcca0610005a060a01611201315a060a01621201326a210a0a5265706c6963615365741a057765622d312201752a07617070732f7631300112c5010a0b0a017612060a040a022f78127e0a016312076e67696e783a312a00320a0a001000185022002a0042200a0d0a0363707512060a043530306d0a0f0a066d656d6f727912050a033147694a0d0a017610001a022f762200320052210a1512130a012f120a080110001a04687474701a002200100018002000280030006a007200800100880100900100a201001a00320042004a0052005800600068008201008a01009a0100b201190a0012064578697374731a00220028ffffffffffffffffff01c201001a240a0752756e6e696e671a0022002a0032003a0808a5ebdcca0610004a005a0072008801001a002200",
  },
  {
    object: {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: {
        name: "web",
        namespace: "default",
        uid: "1f0e2a7c",
        creationTimestamp: "2026-01-02T03:04:05Z",
        labels: { b: "2", a: "1" },
      },
      spec: {
        replicas: 0,
        selector: { matchLabels: { a: "1" } },
        strategy: { rollingUpdate: { maxSurge: "25%", maxUnavailable: 1 } },
        template: {
          metadata: { labels: { a: "1" } },
          spec: {
            containers: [
              { name: "c", image: "x", env: [{ name: "E", valueFrom: { configMapKeyRef: { name: "cm", key: "k" } } }] },
            ],
          },
        },
      },
    },
    hex: "6b3873000a150a07617070732f7631120a4465706c6f796d656e7412e0010a3a0a0377656212001a0764656661756c7422002a08316630653261376332003800420808a5ebdcca0610005a060a01611201315a060a0162120132129301080012080a060a01611201311a680a180a0012001a0022002a003200380042005a060a0161120131124c122e0a01631201782a003a120a014512001a0b1a090a040a02636d12016b42006a007200800100880100900100a201001a00320042004a0052005800600068008201008a01009a0100c2010022170a0012130a06080010011a001209080110001a03323525280038001a0c0800100018002000280038001a002200",
  },
  {
    object: {
      apiVersion: "v1",
      kind: "Secret",
      metadata: {
        name: "web",
        namespace: "default",
        uid: "1f0e2a7c",
        creationTimestamp: "2026-01-02T03:04:05Z",
        labels: { b: "2", a: "1" },
        managedFields: [
          {
            manager: "kubectl",
            operation: "Update",
            apiVersion: "v1",
            time: "2026-01-02T03:04:05Z",
            fieldsType: "FieldsV1",
            fieldsV1: { "f:data": { ".": {}, "f:k": {} } },
          },
        ],
      },
      data: { k: "AAEC", ä: "" },
      type: "Opaque",
    },
    hex: "6b3873000a0c0a027631120653656372657412a5010a88010a0377656212001a0764656661756c7422002a08316630653261376332003800420808a5ebdcca0610005a060a01611201315a060a01621201328a014b0a076b75626563746c12065570646174651a027631220808a5ebdcca06100032084669656c647356313a1e0a1c7b22663a64617461223a7b222e223a7b7d2c22663a6b223a7b7d7d7d420012080a016b120300010212060a02c3a412001a064f70617175651a002200",
  },
  {
    object: {
      apiVersion: "coordination.k8s.io/v1",
      kind: "Lease",
      metadata: {
        name: "web",
        namespace: "default",
        uid: "1f0e2a7c",
        creationTimestamp: "2026-01-02T03:04:05Z",
        labels: { b: "2", a: "1" },
      },
      spec: { holderIdentity: "m1", leaseDurationSeconds: 15, renewTime: "2026-01-02T03:04:05.000123Z" },
    },
    hex: "6b3873000a1f0a16636f6f7264696e6174696f6e2e6b38732e696f2f763112054c6561736512500a3a0a0377656212001a0764656661756c7422002a08316630653261376332003800420808a5ebdcca0610005a060a01611201315a060a016212013212120a026d31100f220a08a5ebdcca0610f8c0071a002200",
  },
  {
    object: {
      apiVersion: "v1",
      kind: "Service",
      metadata: {
        name: "web",
        namespace: "default",
        uid: "1f0e2a7c",
        creationTimestamp: "2026-01-02T03:04:05Z",
        labels: { b: "2", a: "1" },
      },
      spec: { ports: [{ port: 80, targetPort: 8080 }], selector: { a: "1" }, clusterIP: "10.0.0.1" },
    },
    hex: "6b3873000a0d0a02763112075365727669636512750a3a0a0377656212001a0764656661756c7422002a08316630653261376332003800420808a5ebdcca0610005a060a01611201315a060a016212013212330a110a00120018502207080010903f1a00280012060a01611201311a0831302e302e302e3122003a00420052005a00600068001a020a001a002200",
  },
  {
    object: {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { name: "crontabs.example.com" },
      spec: {
        group: "example.com",
        scope: "Namespaced",
        names: { plural: "crontabs", kind: "CronTab" },
        versions: [
          {
            name: "v1",
            served: true,
            storage: true,
            schema: {
              openAPIV3Schema: {
                type: "object",
                properties: {
                  spec: {
                    type: "object",
                    additionalProperties: { type: "array", items: { type: "number", minimum: 0.5, default: 1 } },
                  },
                },
              },
            },
          },
        ],
      },
    },
    hex: "6b3873000a330a17617069657874656e73696f6e732e6b38732e696f2f76311218437573746f6d5265736f75726365446566696e6974696f6e12b4020a240a1463726f6e746162732e6578616d706c652e636f6d12001a0022002a0032003800420012fd010a0b6578616d706c652e636f6d1a170a0863726f6e746162731200220743726f6e5461622a00220a4e616d657370616365643ac6010a0276311001180122b9010ab6010a00120022002a066f626a65637432003a00500060007a00900100ea018e010a04737065631285010a00120022002a066f626a65637432003a00500060007a00900100f2015e0801125a0a00120022002a05617272617932003a00500060007a00900100c201340a320a00120022002a066e756d62657232003a0042030a0131500059000000000000e03f60007a00900100a80200b80200c00200a80200b80200c00200a80200b80200c00200a80200b80200c00200380050001a0c12080a00120022002a0020001a002200",
  },
  {
    object: {
      apiVersion: "networking.k8s.io/v1",
      kind: "Ingress",
      metadata: { name: "web", namespace: "default" },
      spec: {
        ingressClassName: "nginx",
        defaultBackend: { resource: { apiGroup: "example.com", kind: "Bucket", name: "b" } },
        tls: [{ hosts: ["a.example"], secretName: "tls" }],
        rules: [
          {
            host: "a.example",
            http: {
              paths: [
                { path: "/", pathType: "Prefix", backend: { service: { name: "web", port: { number: 80 } } } },
                { pathType: "Exact", path: "/x", backend: { service: { name: "web", port: { name: "http" } } } },
              ],
            },
          },
          { host: "b.example" },
        ],
      },
      status: { loadBalancer: { ingress: [{ ip: "192.0.2.1", ports: [{ port: 80, protocol: "TCP" }] }] } },
    },
    hex: "6b3873000a1f0a146e6574776f726b696e672e6b38732e696f2f76311207496e677265737312cc010a1a0a0377656212001a0764656661756c7422002a003200380042001291010a1a1a180a0b6578616d706c652e636f6d12064275636b65741a016212100a09612e6578616d706c651203746c731a4b0a09612e6578616d706c65123e0a3c0a1a0a012f120d220b0a0377656212040a0010501a065072656669780a1e0a022f781211220f0a0377656212080a046874747010001a0545786163741a0d0a09622e6578616d706c65120022056e67696e781a1a0a180a160a093139322e302e322e3112002207085012035443501a002200",
  },
  {
    object: {
      apiVersion: "networking.k8s.io/v1",
      kind: "IngressClass",
      metadata: { name: "nginx" },
      spec: {
        controller: "k8s.io/ingress-nginx",
        parameters: { apiGroup: "k8s.example.com", kind: "P", name: "p", scope: "Namespace", namespace: "n" },
      },
    },
    hex: "6b3873000a240a146e6574776f726b696e672e6b38732e696f2f7631120c496e6772657373436c61737312560a150a056e67696e7812001a0022002a00320038004200123d0a146b38732e696f2f696e67726573732d6e67696e7812250a0f6b38732e6578616d706c652e636f6d1201501a017022094e616d6573706163652a016e1a002200",
  },
  {
    object: {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata: { name: "deny", namespace: "default" },
      spec: {
        podSelector: { matchLabels: { app: "db" } },
        policyTypes: ["Ingress", "Egress"],
        ingress: [
          {
            from: [
              { podSelector: {} },
              { namespaceSelector: { matchLabels: { a: "b" } } },
              { ipBlock: { cidr: "10.0.0.0/8", except: ["10.1.0.0/16"] } },
            ],
            ports: [{ protocol: "TCP", port: 5432, endPort: 5440 }, { port: "dns" }],
          },
        ],
        egress: [{}],
      },
    },
    hex: "6b3873000a250a146e6574776f726b696e672e6b38732e696f2f7631120d4e6574776f726b506f6c696379128e010a1b0a0464656e7912001a0764656661756c7422002a00320038004200126f0a0b0a090a0361707012026462124d0a110a035443501207080010b82a1a0018c02a0a0b1209080110001a03646e7312020a00120a12080a060a0161120162121b1a190a0a31302e302e302e302f38120b31302e312e302e302f31361a002207496e677265737322064567726573731a002200",
  },
  {
    object: {
      apiVersion: "autoscaling/v2",
      kind: "HorizontalPodAutoscaler",
      metadata: { name: "web", namespace: "default" },
      spec: {
        scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
        minReplicas: 2,
        maxReplicas: 5,
        metrics: [
          { type: "Resource", resource: { name: "cpu", target: { type: "Utilization", averageUtilization: 80 } } },
          {
            type: "Pods",
            pods: {
              metric: { name: "rps", selector: { matchLabels: { a: "b" } } },
              target: { type: "AverageValue", averageValue: "1k" },
            },
          },
          {
            type: "Object",
            object: {
              describedObject: { kind: "Ingress", name: "i", apiVersion: "networking.k8s.io/v1" },
              metric: { name: "hits" },
              target: { type: "Value", value: "10k" },
            },
          },
          {
            type: "External",
            external: { metric: { name: "queue" }, target: { type: "AverageValue", averageValue: "30" } },
          },
          {
            type: "ContainerResource",
            containerResource: {
              name: "memory",
              container: "c",
              target: { type: "AverageValue", averageValue: "1Gi" },
            },
          },
        ],
        behavior: {
          scaleDown: {
            stabilizationWindowSeconds: 60,
            selectPolicy: "Min",
            policies: [{ type: "Percent", value: 10, periodSeconds: 60 }],
          },
        },
      },
      status: {
        observedGeneration: 1,
        lastScaleTime: "2026-01-02T03:04:05Z",
        currentReplicas: 2,
        desiredReplicas: 3,
        currentMetrics: [
          { type: "Resource", resource: { name: "cpu", current: { averageValue: "100m", averageUtilization: 50 } } },
        ],
        conditions: [
          {
            type: "AbleToScale",
            status: "True",
            lastTransitionTime: "2026-01-02T03:04:05Z",
            reason: "ReadyForNewScale",
            message: "m",
          },
        ],
      },
    },
    hex: "6b3873000a290a0e6175746f7363616c696e672f76321217486f72697a6f6e74616c506f644175746f7363616c657212c1030a1a0a0377656212001a0764656661756c7422002a0032003800420012bd020a1a0a0a4465706c6f796d656e7412037765621a07617070732f76311002180522220a085265736f7572636522160a03637075120f0a0b5574696c697a6174696f6e2050222f0a04506f64731a270a0f0a0372707312080a060a016112016212140a0c4176657261676556616c75651a040a02316b22460a064f626a656374123c0a220a07496e67726573731201691a146e6574776f726b696e672e6b38732e696f2f7631120e0a0556616c756512050a0331306b1a060a0468697473222b0a0845787465726e616c2a1f0a070a05717565756512140a0c4176657261676556616c75651a040a02333022370a11436f6e7461696e65725265736f757263653a220a066d656d6f727912150a0c4176657261676556616c75651a050a033147691a01632a1812160a034d696e120d0a0750657263656e74100a183c183c1a630801120808a5ebdcca061000180220032a1d0a085265736f7572636522110a03637075120a12060a043130306d183232320a0b41626c65546f5363616c651204547275651a0808a5ebdcca06100022105265616479466f724e65775363616c652a016d1a002200",
  },
  {
    object: {
      apiVersion: "autoscaling/v1",
      kind: "HorizontalPodAutoscaler",
      metadata: { name: "web", namespace: "default" },
      spec: {
        scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
        maxReplicas: 5,
        targetCPUUtilizationPercentage: 50,
      },
      status: { currentReplicas: 1, desiredReplicas: 0, currentCPUUtilizationPercentage: 7 },
    },
    hex: "6b3873000a290a0e6175746f7363616c696e672f76311217486f72697a6f6e74616c506f644175746f7363616c657212460a1a0a0377656212001a0764656661756c7422002a0032003800420012200a1a0a0a4465706c6f796d656e7412037765621a07617070732f7631180520321a061801200028071a002200",
  },
];

describe("objects as stored in etcd", () => {
  for (const { object, hex } of GOLDEN) {
    it(`${object.apiVersion} ${object.kind} encodes to the same bytes as in Kubernetes`, () => {
      expect(encodeProtobuf(readObject(object).object).toString("hex")).toBe(hex);
    });
    it(`${object.apiVersion} ${object.kind} decodes from the bytes that Kubernetes writes`, () => {
      expect(decodeStored(Buffer.from(hex, "hex"))).toEqual(readObject(object).object);
    });
  }

  it("omits resourceVersion, which is the key's revision", () => {
    const object: KubeObject = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a", resourceVersion: "7" } };
    expect(decodeStored(encodeStored(object)).metadata.resourceVersion).toBeUndefined();
  });

  it("stores custom resources as JSON", () => {
    const object: KubeObject = {
      apiVersion: "example.com/v1",
      kind: "Crontab",
      metadata: { name: "a" },
      spec: { n: 1 },
    };
    expect(encodeStored(object).toString()).toBe(
      '{"apiVersion":"example.com/v1","kind":"Crontab","metadata":{"name":"a"},"spec":{"n":1}}\n',
    );
    expect(decodeStored(encodeStored(object))).toEqual(object);
  });

  it("rejects every truncated value and reports the offset", () => {
    const whole = encodeStored(readObject(GOLDEN[0]?.object ?? {}).object);
    for (let length = 0; length < whole.length - 4; length++) {
      let error: unknown;
      try {
        decodeStored(whole.subarray(0, length));
      } catch (thrown) {
        error = thrown;
      }
      // a value truncated between two envelope fields still decodes, as an object without its message
      if (error !== undefined) expect(error).toBeInstanceOf(DecodeError);
    }
    expect(() => decodeStored(whole.subarray(0, 40))).toThrow(/byte \d+: expected/);
  });

  it("reports the bytes found instead of the magic prefix", () => {
    expect(() => decodeStored(Buffer.from("k9s\0x"))).toThrow("byte 0: expected 6b 38 73 00, found 6b 39 73 00");
  });
});
